/** A node's answers to the steps of an operator's commands. */
import { Effect } from "effect"
import { describeDiscarded } from "../../core/replication/updates/Namesakes.ts"
import type { Operation, Outcome, Stop } from "../../protocol/Operation.ts"
import type { Failed } from "../../protocol/PortMessage.ts"
import { stopHere } from "../faults/Stopping.ts"
import type { Hosting } from "../ticking/Hosting.ts"
import * as Discarded from "./Discarded.ts"
import type { Parts } from "./Parts.ts"
import * as Restoring from "./Restoring.ts"
import type { Spreading } from "./Spreading.ts"

type Answered = Effect.Effect<Outcome, Failed>
type Local = Extract<Operation, { readonly _tag: "discarded" | "history" }>

/** Whether the node that is asked answers from its own disk. */
export const isLocal = (operation: Operation): operation is Local =>
  operation._tag === "discarded" || operation._tag === "history"

export const locally = (parts: Parts, operation: Local): Answered =>
  Effect.map(Discarded.find(parts), (all): Outcome =>
    operation._tag === "history"
      ? { _tag: "history", state: all.get(operation.key) ?? null }
      : { _tag: "discarded", histories: Array.from(all, ([key, state]) => describeDiscarded(key, state)), next: null })

/** The peers stop too, or the next host would play on. */
const stopAll = ({ calls, context }: Parts, spreading: Spreading, hosting: Hosting, stop: Stop): Answered => {
  const theirs = spreading.peers(hosting).map((peer) => calls.call(peer, hosting.reign, { _tag: "own-stop", stop }))
  return Effect.map(
    Effect.all([stopHere(context.supervisor, stop), ...theirs], { concurrency: "unbounded" }),
    (all): Outcome => ({ _tag: "stop", isStopped: !all.includes(false) })
  )
}

export const asHost = (parts: Parts, spreading: Spreading, hosting: Hosting, operation: Operation): Answered =>
  isLocal(operation)
    ? locally(parts, operation)
    : operation._tag === "space"
    ? Effect.succeed(Restoring.spaceOf(parts))
    : operation._tag === "restore"
    ? Restoring.restore(parts, hosting, operation.state)
    : stopAll(parts, spreading, hosting, operation)
