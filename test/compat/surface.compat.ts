/** Commands, flags, routes, status fields, metrics and stored fields: none of a release's may disappear. */
import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { frozen, head, releases } from "./releases.ts"
import { surfaceOf } from "./surface.ts"

test("no command, flag, route, metric, status field or stored field of a release was removed or changed", async () => {
  const surface = await surfaceOf(head)
  const current = new Set(surface.split("\n"))
  for (const release of releases()) {
    const missing = readFileSync(frozen(release, "surface.txt"), "utf8").split("\n").filter((line) =>
      !current.has(line)
    )
    expect.soft(missing, `${release} offered these`).toEqual([])
  }
  await expect(surface, `The report is out of date. Run "npm run compat:report"`)
    .toMatchFileSnapshot("report/surface.txt")
})
