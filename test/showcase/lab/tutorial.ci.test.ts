/** Checks the tutorial's claims. The lab's mutants show that each probe can fail. */
import { assert, test } from "vitest"
import { slow } from "../../setup/slow.ts"
import { hosts, played, probes, scenariosOf, who } from "./probes.ts"

for (const chapter of Object.keys(probes).map(Number)) {
  const define = chapter === 1 ? test : slow(test)
  define(`the claim of chapter ${chapter} holds`, () => probes[chapter](scenariosOf(chapter)), 60_000)
}

test("the solutions solve their exercises", () => {
  const [stopped, alone, even] = scenariosOf("solutions").map((one) => played(one, one.openMs!))
  assert.deepEqual(
    [who(stopped, "first tick", 2_250, 2_350), hosts(alone, 3_000), hosts(even, 3_000)],
    ["AB", "ABC", ""]
  )
}, 60_000)
