/** Builds the program and the studies before the tests that run them, unless they are up to date. */
import { spawnSync } from "node:child_process"
import { fileURLToPath } from "node:url"

export default function setup(): void {
  const build = fileURLToPath(new URL("../../../scripts/build.js", import.meta.url))
  const { error, status } = spawnSync(process.execPath, [build, "--studies", "--if-needed"], { stdio: "inherit" })
  if (error !== undefined) throw error
  if (status !== 0) throw new Error("These tests need a build, and it failed: see above.")
}
