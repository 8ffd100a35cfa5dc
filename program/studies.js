/** Commands that are implemented in `bench/`, which only a clone of the repository has. */
import { existsSync } from "node:fs"
import { fileURLToPath } from "node:url"

const studies = new Set([
  "broker",
  "cluster",
  "cluster-cpu",
  "computing",
  "election",
  "lan",
  "raft",
  "raft-frames",
  "rooms",
  "smoothing",
  "soak",
  "start",
  "tabs",
  "udp",
  "undisturbed",
  "world"
])

/** `bench hosted --game world` is another name for `bench world`. @param {ReadonlyArray<string>} args */
const withWorldAsStudy = (args) => {
  const words = args.flatMap((word) => word === "--game=world" ? ["--game", "world"] : word)
  const at = words.indexOf("--game")
  return words[1] === "hosted" && words[at + 1] === "world" ? words.toSpliced(at, 2).with(1, "world") : args
}

/**
 * The arguments for `bench/run.js` if the command line is `maelstrom …` or `bench STUDY …`, and null otherwise.
 * @param {ReadonlyArray<string>} args
 * @returns {ReadonlyArray<string> | null}
 */
export const studyOf = (args) => {
  // --log-level may come before the command.
  const start = args[0] === "--log-level" ? 2 : args[0]?.startsWith("--log-level=") ? 1 : 0
  const [command, ...rest] = withWorldAsStudy(args.slice(start))
  if (command === "maelstrom") return [command, ...rest, ...args.slice(0, start)]
  return command === "bench" && studies.has(rest[0] ?? "") ? [...rest, ...args.slice(0, start)] : null
}

/** Runs a study in this process, so that it gets the signals and the standard streams. @param {ReadonlyArray<string>} args */
export const runStudy = async (args) => {
  const runner = new URL("../bench/run.js", import.meta.url)
  if (existsSync(runner)) {
    process.argv = [process.execPath, fileURLToPath(runner), ...args]
    await import(runner.href)
  } else {
    const command = `hostless ${args[0] === "maelstrom" ? "" : "bench "}${args[0]}`
    console.error(
      `"${command}" runs only in a clone of the hostless repository: the package does not include the studies. `
        + `In a clone, run "npm ci", then "npx ${command}".`
    )
    process.exitCode = 1
  }
}
