/** Runs system commands, such as `ip`, to completion. */
import { Effect } from "effect"
import { execFile } from "node:child_process"
import { BenchError } from "../NodeProcess.ts"

/** Passes `input` on stdin. A failure includes the command's error output. */
export const run = (line: ReadonlyArray<string>, input = ""): Effect.Effect<void, BenchError> =>
  Effect.async((resume) => {
    const [command, ...args] = line
    const child = execFile(command!, args, (error, _stdout, stderr) => {
      if (error === null) return resume(Effect.void)
      const why = error.code === "ENOENT"
        ? `${command} is not installed`
        : stderr || (typeof error.code === "string" ? error.message : `${error.signal ?? `code ${error.code}`}`)
      resume(new BenchError({ detail: `"${line.join(" ")}" failed: ${why.trim()}` }))
    })
    // The command may exit before it reads its input.
    child.stdin!.on("error", () => {}).end(input)
  })

/** Runs the commands in order and stops at the first failure. */
export const runAll = (lines: ReadonlyArray<string>): Effect.Effect<void, BenchError> =>
  Effect.forEach(lines, (line) => run(line.split(" ")), { discard: true })
