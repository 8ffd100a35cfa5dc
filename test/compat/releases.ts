/** Locates the frozen releases and runs the programs that are compared with them. */
import { existsSync, readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { eventually, type Launcher, node, type RealNode, type Run } from "../journeys/process/nodes.ts"

/** The working copy. */
export const head = fileURLToPath(new URL("../../", import.meta.url))

/** A path within the frozen files of a release. */
export const frozen = (...path: ReadonlyArray<string>): string => join(head, "test", "compat", "releases", ...path)

/** The versions of the frozen releases, oldest first. */
export const releases = (): ReadonlyArray<string> =>
  readdirSync(frozen()).filter((name) => !name.startsWith("."))
    .sort((a, b) => a.localeCompare(b, "en", { numeric: true }))

/** The names of the files in a folder of a release. Early releases lack some folders. */
export const frozenIn = (...path: ReadonlyArray<string>): ReadonlyArray<string> =>
  existsSync(frozen(...path)) ? readdirSync(frozen(...path)) : []

export const frozenJson = <A>(...path: ReadonlyArray<string>): A => JSON.parse(readFileSync(frozen(...path), "utf8"))

/** The `hostless` command of the built checkout at `root`. */
export const commandOf = (root: string): Launcher => [node, join(root, "bin", "hostless.js")]

/** Waits for `find` to return something, and fails at once if the process exits first. */
export const whileRunning = <A>(run: Run, what: string, find: () => Promise<A | null>): Promise<A> =>
  eventually(what, async () => {
    const wasRunning = run.running
    const found = await find()
    if (found === null && !wasRunning) throw new Error(`The process exited before ${what}.\n${await run.said()}`)
    return found
  }, { everyMs: 50, timeoutMs: 300_000 })

/** Waits until the process has printed a match. */
export const printed = (run: Run, pattern: RegExp): Promise<RegExpExecArray> =>
  whileRunning(run, `output that matches ${pattern}`, async () => pattern.exec(run.stdout))

/** Waits for a node's first line as patiently as `printed` does. */
export const up = async (starting: RealNode): Promise<RealNode> => {
  await printed(starting, /\n/)
  return starting.up()
}
