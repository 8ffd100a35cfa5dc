/** Runs other programs to completion. */
import { strict as assert } from "node:assert"
import { execFile, spawnSync } from "node:child_process"
import { cpSync, existsSync, mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"
import { afterAll } from "vitest"

export const root = fileURLToPath(new URL("../../../", import.meta.url))

export const quietly = ["install", "--no-audit", "--no-fund", "--prefer-offline"]

const env = { ...process.env, NO_COLOR: "1", npm_config_update_notifier: "false" }

/** Runs a command, and throws with its output if it fails. */
export const succeed = (cwd: string, command: string, args: ReadonlyArray<string>): string => {
  const { error, status, stderr, stdout } = spawnSync(command, args, { cwd, encoding: "utf8", env })
  assert.ok(status === 0, `${command} ${args.join(" ")}: ${error?.message ?? `${stdout}${stderr}`}`)
  return stdout
}

/** The asynchronous version for slow commands, which keeps the worker responsive to Vitest. */
export const complete = (cwd: string, ...[command, ...args]: ReadonlyArray<string>): Promise<string> =>
  promisify(execFile)(command!, args, { cwd, env }).then(
    ({ stdout }) => stdout,
    (error) => assert.fail(`${error.message}${error.stdout}`)
  )

export const has = (command: string): boolean => spawnSync("which", [command]).status === 0

/** Whether the user is root and these programs are installed. */
export const isRootWith = (...commands: ReadonlyArray<string>): boolean =>
  process.getuid?.() === 0 && commands.every(has)

/** A directory shared by all tests of the calling file or suite. */
export const sharedDirectory = (): string => {
  const directory = mkdtempSync(join(tmpdir(), "hostless-"))
  afterAll(() => rmSync(directory, { recursive: true, force: true }))
  return directory
}

/** Packs the package that the `npm pack` option selects, and returns the path of its tarball. */
export const pack = async (directory: string, option: string): Promise<string> =>
  join(directory, (await complete(root, "npm", "pack", option, "--silent", "--pack-destination", directory)).trim())

/** Copies the working tree without its ignored files. */
export const copyCheckout = async (directory: string): Promise<void> => {
  const files = await complete(root, "git", "ls-files", "--cached", "--others", "--exclude-standard")
  for (const path of files.trim().split("\n").filter((path) => existsSync(join(root, path)))) {
    cpSync(join(root, path), join(directory, path), { recursive: true })
  }
}

/** Makes a directory a git repository with one commit. */
export const commitAll = async (directory: string): Promise<void> => {
  for (
    const line of ["init", "config user.name test", "config user.email test@example.org", "add .", "commit -qm All"]
  ) {
    await complete(directory, "git", ...line.split(" "))
  }
}
