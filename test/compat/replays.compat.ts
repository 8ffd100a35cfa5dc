/** The replays that projects recorded in their tests still verify, with the rules that lie beside them. */
import { cpSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { run, temporaryDirectory } from "../journeys/process/nodes.ts"
import { install } from "./project.ts"
import { frozen, frozenIn, head, releases } from "./releases.ts"

for (const release of releases()) {
  test.each(frozenIn(release, "replays"))(`the replay "%s" of ${release} verifies`, async (name) => {
    const project = install(head, temporaryDirectory())
    cpSync(frozen(release, "replays", name), project, { recursive: true })
    const replay = join(project, "version-1.hostless-replay")
    const { code, stderr, stdout } = await run(["replay", "verify", replay, "--game", join(project, "game.js")])
    expect(code, stdout + stderr).toBe(0)
    expect(stdout).toMatch(/^OK: /m)
  })
}
