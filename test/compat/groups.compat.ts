/** The data directories of a release's clusters open together in the built package. */
import { strict as assert } from "node:assert"
import { test } from "vitest"
import { foundBy, restore, storesIn } from "./golden.ts"
import { groups } from "./groups.ts"
import { inItsSuite } from "./inCi.ts"
import { head, releases } from "./releases.ts"

/** Before 0.4.0, `--quorum` nodes had no Raft group. They must all have formed the same one. */
const inOneGroup = (expected: unknown, found: unknown) => {
  const [{ group }] = found as [{ readonly group: string }]
  assert.match(group, /^[\da-f]{16}$/)
  return (expected as ReadonlyArray<{ readonly group: string | null }>).map((node) => ({
    ...node,
    group: node.group ?? group
  }))
}

for (const release of releases()) {
  for (const { file, title } of storesIn(release, "groups")) {
    inItsSuite(
      release,
      `groups/${title}`,
      () =>
        test(`${title} of ${release} opens with the same ids, members, seats and scores`, async () => {
          const found = await groups[title]!.open(head, await restore(file))
          const expected = foundBy<never>(release, "groups", `${title}.json`)
          assert.deepEqual(
            found,
            title === "quorum" ? inOneGroup(expected, found) : title === "voters" ? expected["players"] : expected
          )
        })
    )
  }
}
