/** Runs files of the long tests with Vitest. */
import { spawnSync } from "node:child_process"
import { join, resolve } from "node:path"

export const root = resolve(import.meta.dirname, "..")

/**
 * Returns the exit code, or null if a signal ended the run.
 * @param {ReadonlyArray<string>} args @param {Readonly<Record<string, string>>} [env]
 */
export const vitest = (args, env = {}) =>
  spawnSync(
    process.execPath,
    [join(root, "node_modules/vitest/vitest.mjs"), "run", "--config", "vitest.long.config.ts", ...args],
    { cwd: root, stdio: "inherit", env: { ...process.env, ...env } }
  ).status
