/** Runs this program again in a namespace whose loopback drops a fraction of all packets. */
import { Effect, type Scope } from "effect"
import * as ChildNode from "../../../cli/ChildNode.ts"
import { BenchError } from "../NodeProcess.ts"
import * as LanNetwork from "./LanNetwork.ts"

/** Runs it to completion with these arguments. Fails if the namespace cannot be created. */
export const run = Effect.fnUntraced(function*(
  loss: number,
  args: ReadonlyArray<string>
): Effect.fn.Return<ChildNode.Ended, BenchError, Scope.Scope> {
  const network = yield* LanNetwork.make(1)
  yield* network.lossOnLoopback(0, loss)
  const line = [...network.ground.runner(0), ...ChildNode.lineOf(process.argv[1]!, ...args)]
  return yield* Effect.mapError(
    ChildNode.complete(line, { stdio: ["ignore", "pipe", "inherit"] }),
    ({ message }) => new BenchError({ detail: message })
  )
})
