/** What a commit changed, from which its long tests are chosen. */
import { execFileSync, spawnSync } from "node:child_process"

/**
 * The checked-out commit, and the files that differ from LONG_BASE (default: its parent).
 * @param {string} root
 * @returns {{ commit: string, changed: ReadonlyArray<string> }}
 */
export const changesIn = (root) => {
  const options = /** @type {const} */ ({ cwd: root, encoding: "utf8" })
  const base = process.env["LONG_BASE"] ?? "HEAD^"
  const diff = spawnSync("git", ["diff", "--name-only", base, "HEAD", "--"], options)
  if (diff.status !== 0) console.log(`${base} is not in this clone, so the choice is random.`)
  return {
    commit: execFileSync("git", ["rev-parse", "HEAD"], options).trim(),
    changed: diff.stdout.split("\n").filter((path) => path !== "")
  }
}
