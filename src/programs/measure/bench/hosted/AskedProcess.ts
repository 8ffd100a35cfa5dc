/** A Node process that answers any input on stdin with a line of JSON. */
import { Effect } from "effect"
import { createInterface } from "node:readline"
import * as ChildNode from "../../../cli/ChildNode.ts"
import { BenchError } from "../NodeProcess.ts"

/** The process runs until the scope closes. */
export const start = <Answer>(name: string, args: ReadonlyArray<string>) =>
  Effect.map(
    ChildNode.start(ChildNode.lineOf(...args), { stdio: ["pipe", "pipe", "inherit"] }),
    (child) => {
      const lines = createInterface({ input: child.stdout! })[Symbol.asyncIterator]()
      // If the process has exited, the missing answer reports it.
      child.stdin!.on("error", () => {})
      const ask = Effect.tryPromise({
        try: async () => {
          child.stdin!.write("?")
          return JSON.parse((await lines.next()).value!) as Answer
        },
        catch: () => new BenchError({ detail: `No answer from ${name}.` })
      })
      return { pid: child.pid!, ask }
    }
  )
