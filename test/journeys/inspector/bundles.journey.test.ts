import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { assert, it } from "vitest"
import { root } from "../process/commands.ts"
import { devProject, runVite } from "./devProject.ts"

const marks = /hostlessFrame|hostless-frame|data-hostless\b(?!-)|@hostless\/|api\/(?:local|dev)\b/

const marked = (directory: string, pattern = marks): ReadonlyArray<string> =>
  readdirSync(directory, { recursive: true, encoding: "utf8" })
    .filter((name) => /\.(?:js|html)$/.test(name) && pattern.test(readFileSync(join(directory, name), "utf8")))

it("players' bundles contain nothing of the inspector", async () => {
  const project = devProject()
  const build = runVite(project, ["build"])
  assert.equal((await build.end(120_000)).code, 0, build.stderr)
  assert.isNotEmpty(marked(join(project, "dist"), /has no option/), "a build warns of unknown options too")
  assert.isNotEmpty(marked(join(root, "dist/inspector")))
  for (const directory of [join(project, "dist"), join(root, "dist/web"), join(root, "dist/tab/node")]) {
    assert.deepEqual(marked(directory), [])
  }
})
