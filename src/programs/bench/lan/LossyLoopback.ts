/** Runs this program again in a namespace whose loopback drops a fraction of all packets. */
import { Effect, type Scope } from "effect"
import { spawn } from "node:child_process"
import * as ChildNode from "../../ChildNode.ts"
import { BenchError } from "../NodeProcess.ts"
import * as LanNetwork from "./LanNetwork.ts"

export interface Ended {
  /** The exit code, or null if it was killed. */
  readonly code: number | null
  readonly output: string
}

/** Runs it to completion with these arguments. Fails if the namespace cannot be created. */
export const run = Effect.fnUntraced(function*(
  loss: number,
  args: ReadonlyArray<string>
): Effect.fn.Return<Ended, BenchError, Scope.Scope> {
  const network = yield* LanNetwork.make(1)
  yield* network.lossOnLoopback(0, loss)
  const [command, ...rest] = [
    ...network.ground.runner(0),
    process.execPath,
    ...ChildNode.argsOf(process.argv[1]!, ...args)
  ]
  return yield* Effect.async<Ended, BenchError>((resume) => {
    const child = spawn(command!, rest, { stdio: ["ignore", "pipe", "inherit"] })
    let output = ""
    child.stdout.setEncoding("utf8").on("data", (chunk: string) => output += chunk)
    child.once("error", (error) => resume(new BenchError({ detail: error.message })))
    child.once("close", (code) => resume(Effect.succeed({ code, output })))
    // The child stops its own nodes.
    return Effect.sync(() => child.kill("SIGTERM"))
  })
})
