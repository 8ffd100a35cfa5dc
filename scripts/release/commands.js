/** Shared by the release scripts: running other programs, and handling their own command lines. */
import { spawnSync } from "node:child_process"
import { readFileSync } from "node:fs"
import { resolve } from "node:path"

export const root = resolve(import.meta.dirname, "../..")

/** @param {ReadonlyArray<string>} path */
export const readJson = (...path) => JSON.parse(readFileSync(resolve(root, ...path), "utf8"))

/** Runs a command and returns its output. Throws with that output if it fails. @param {string} command @param {ReadonlyArray<string>} args */
export const run = (command, ...args) => {
  const shell = command === "npm" && process.platform === "win32"
  const { error, status, stderr, stdout } = spawnSync(command, args, { cwd: root, encoding: "utf8", shell })
  if (error !== undefined) throw new Error(`Cannot run ${command} (${error.message}). Is it installed?`)
  if (status !== 0) throw new Error(`"${[command, ...args].join(" ")}" failed:\n${stdout}${stderr}`.trim())
  return stdout
}

/** Runs a script. Exits with 2 if `parseArgs` rejects the command line, and with 1 on any other error. @param {string} help @param {() => unknown} act */
export const main = async (help, act) => {
  if (process.argv.includes("--help")) return console.log(help)
  try {
    await act()
  } catch (error) {
    const { code, message } = /** @type {NodeJS.ErrnoException} */ (error)
    const isUsage = code?.startsWith("ERR_PARSE_ARGS")
    console.error(isUsage ? `${message}\n\n${help}` : message)
    process.exitCode = isUsage ? 2 : 1
  }
}
