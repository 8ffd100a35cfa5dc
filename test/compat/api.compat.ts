/** The built package still offers everything that each release did, and the checked-in report describes it. */
import { existsSync, readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { analyse, frozen, head, releases } from "./releases.ts"

/** Type changes where the first two releases contradict each other, so that no declaration can satisfy both. */
const accepted = (release: string): ReadonlyArray<string> => {
  const file = frozen(release, "accepted-changes.txt")
  return existsSync(file) ? readFileSync(file, "utf8").split("\n").filter((line) => /^[^#]/.test(line)) : []
}

test("no export of a release was removed or changed incompatibly", async () => {
  const { changes, declarations } = await analyse(head, releases())
  for (const [index, release] of releases().entries()) {
    const allowed = new Set(accepted(release).filter((change) => !change.endsWith("no longer exported")))
    const breaking = changes[index]!.filter((change) => !allowed.has(change))
    expect.soft(breaking, `These changes break programs written against ${release}`).toEqual([])
  }
  await expect(declarations, `The report is out of date. Run "npm run compat:report"`)
    .toMatchFileSnapshot("report/api.d.ts.txt")
})
