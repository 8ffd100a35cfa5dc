/** The program of the previous release, for long tests that run it beside the working copy. */
import { spawnSync } from "node:child_process"
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync } from "node:fs"
import { join, resolve } from "node:path"
import { complete } from "../journeys/process/commands.ts"
import { type Launcher, node } from "../journeys/process/nodes.ts"
import { commandOf, frozen, head, releases } from "./releases.ts"

/** The version of the latest frozen release. */
export const previousVersion: string = releases().at(-1)!

const locate = (version: string) => {
  const commit = readFileSync(frozen(version, "commit.txt"), "utf8").trim()
  const given = version === previousVersion && process.env["PREVIOUS_RELEASE"] || null
  return { commit, given, cached: join(head, ".cache", "previous", commit) }
}

const isInHistory = (commit: string): boolean =>
  spawnSync("git", ["cat-file", "-e", commit], { cwd: head }).status === 0

/** The reason to skip a test that needs the previous release, or null if it is available. */
export const whyNoPrevious = (version: string = previousVersion): string | null => {
  const { cached, commit, given } = locate(version)
  return given !== null || existsSync(cached) || isInHistory(commit)
    ? null
    : `this clone's history lacks ${version}. Run "git fetch --unshallow"`
}

const build = async (commit: string, cached: string): Promise<void> => {
  // An interrupted build must not be taken for a finished one.
  const draft = `${cached}.${process.pid}`
  mkdirSync(draft, { recursive: true })
  try {
    await complete(head, "git", "archive", "--output", join(draft, "source.tar"), commit)
    await complete(draft, "tar", "-xf", "source.tar")
    await complete(draft, "npm", "ci", "--no-audit", "--no-fund", "--prefer-offline")
    // Vitest sets NODE_ENV to "test", with which the Vite of 0.3.0 bundles a `pg` that throws when it is imported.
    await complete(draft, "env", "NODE_ENV=production", node, "bin/build.js")
    if (!existsSync(cached)) renameSync(draft, cached)
  } finally {
    rmSync(draft, { recursive: true, force: true })
  }
}

/**
 * The `hostless` command of the previous release. It comes from the checkout that
 * PREVIOUS_RELEASE names, or is built once from the git history into `.cache/previous`, which takes a minute or two.
 * `version` selects an earlier release, which always comes from the history.
 */
export const previousCommand = async (version: string = previousVersion): Promise<Launcher> => {
  const { cached, commit, given } = locate(version)
  if (given === null && !existsSync(cached)) await build(commit, cached)
  const root = resolve(given ?? cached)
  if (!existsSync(join(root, "dist", "program"))) throw new Error(`${root} is not a built checkout of hostless.`)
  return commandOf(root)
}
