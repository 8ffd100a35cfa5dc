/** A Node process that answers whatever comes on its standard input with a line of JSON. */
import { Effect } from "effect"
import { spawn } from "node:child_process"
import { createInterface } from "node:readline"
import * as ChildNode from "../../ChildNode.ts"
import { BenchError } from "../NodeProcess.ts"

/** There as long as the scope is open. */
export const start = <Answer>(name: string, args: ReadonlyArray<string>) =>
  Effect.map(
    Effect.acquireRelease(
      Effect.sync(() => spawn(process.execPath, ChildNode.argsOf(...args), { stdio: ["pipe", "pipe", "inherit"] })),
      (child) => Effect.sync(() => child.kill("SIGKILL"))
    ),
    (child) => {
      const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]()
      // A process that has ended is found by the answer that does not come.
      child.stdin.on("error", () => {})
      const ask = Effect.tryPromise({
        try: async () => {
          child.stdin.write("?")
          return JSON.parse((await lines.next()).value) as Answer
        },
        catch: () => new BenchError({ detail: `No answer came from ${name}.` })
      })
      return { pid: child.pid!, ask }
    }
  )
