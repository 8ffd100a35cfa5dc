/** The worker processes of the `simulate` command. */
import { Effect, Queue, type Scope } from "effect"
import { createInterface } from "node:readline"
import { fileURLToPath } from "node:url"
import * as ChildNode from "../../cli/ChildNode.ts"
import type { Answer, Setup, Task } from "./Protocol.ts"

export interface Worker {
  /** Sends a task and waits for its result. A worker handles one task at a time. */
  readonly ask: (task: Task, progress?: (note: string) => void) => Effect.Effect<Exclude<Answer, { _tag: "progress" }>>
}

/** The worker script is built next to the main program. */
const built = fileURLToPath(new URL("./simulation.js", import.meta.url))
/**
 * A simulation creates a lot of short-lived garbage. With the default settings, the old generation grows to gigabytes
 * before it is collected.
 */
const flags = ["--max-semi-space-size=64", "--heap-growing-percent=100", "--enable-source-maps"]

/** Starts a worker, which is killed when the scope closes. `script` defaults to the built worker. */
export const start = (setup: Setup, script = built): Effect.Effect<Worker, never, Scope.Scope> =>
  Effect.gen(function*() {
    const child = yield* ChildNode.start(ChildNode.lineOf(...flags, script, JSON.stringify(setup)), {
      stdio: ["pipe", "pipe", 2]
    })
    const answers = yield* Queue.unbounded<Answer>()
    createInterface({ input: child.stdout! }).on("line", (line) => answers.unsafeOffer(JSON.parse(line)))
    child.once("exit", (code, signal) => {
      const detail = `a worker exited unexpectedly (${signal ?? `exit code ${code}`})`
      answers.unsafeOffer({ _tag: "broken", seed: "", detail })
    })
    return {
      ask: (task, progress) =>
        Effect.gen(function*() {
          child.stdin!.write(`${JSON.stringify(task)}\n`)
          for (;;) {
            const answer = yield* Queue.take(answers)
            if (answer._tag !== "progress") return answer
            progress?.(answer.note)
          }
        })
    }
  })
