/** The data directories of a release's clusters open together in the built package. */
import { strict as assert } from "node:assert"
import { test } from "vitest"
import { unzip } from "./golden.ts"
import { groups } from "./groups.ts"
import { frozen, frozenIn, frozenJson, head, releases } from "./releases.ts"

for (const release of releases()) {
  for (const file of frozenIn(release, "groups").filter((name) => name.endsWith(".zip"))) {
    const title = file.replace(".zip", "")
    test(`${title} of ${release} opens with the same ids, members, seats and scores`, async () => {
      const found = await groups[title]!.open(head, unzip(frozen(release, "groups", file)))
      assert.deepEqual(found, frozenJson(release, "groups", `${title}.json`))
    })
  }
}
