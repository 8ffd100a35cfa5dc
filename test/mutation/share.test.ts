import { assert, test } from "vitest"
import { all } from "./all.ts"
import { shareOf } from "./share.ts"

test("a commit runs the mutants of the files that it changed, and a run of commits covers the rest", () => {
  const { file } = all[0].edits[0]
  const ofFile = all.filter(({ edits }) => edits.some((edit) => edit.file === file))
  const shares = Array.from({ length: 80 }, (_, n) => shareOf(all, { commit: `${n}`, changed: [`src/${file}`] }))
  for (const share of shares) {
    assert.includeMembers([...share], ofFile)
    assert.isBelow(share.length, all.length / 2)
  }
  assert.strictEqual(new Set(shares.flat()).size, all.length)
})
