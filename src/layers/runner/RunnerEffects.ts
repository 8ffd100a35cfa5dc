/** Delivers the effects of a runner's rooms. */
import { Effect } from "effect"
import { pendingIn } from "../../core/room/Outbox.ts"
import { EffectHandler, unhandled } from "../../services/host/EffectHandler.ts"
import { NodeIdentity } from "../../services/network/NodeIdentity.ts"
import * as Delivery from "../backend/Delivery.ts"
import { OutboxIndex } from "./OutboxIndex.ts"
import type { RunnerContext } from "./RunnerContext.ts"
import type { Shards } from "./Shards.ts"
import type { Storing } from "./Storing.ts"

/** Returns the index that journal writes must keep, or null if the runner has no effects to deliver. */
export const start = Effect.fnUntraced(function*(context: RunnerContext, shards: Shards, storing: Storing) {
  if ((yield* EffectHandler) === null) {
    if (context.game.Effect === undefined) return null
    yield* Effect.logWarning(unhandled)
  }
  const { peerId } = yield* NodeIdentity
  const index = new OutboxIndex(context, shards, storing)
  yield* Delivery.start({
    hosted: Effect.sync(() => shards.awake().flatMap(({ state }) => state.sealed === undefined ? state : [])),
    // The standby holds what has been shown, and the journal outlives them both.
    safeSeq: ({ room }) => {
      const hosted = shards.rooms.get(room)
      return Math.min(hosted?.audience.shown?.seq ?? 0, hosted?.journal.kept ?? 0)
    },
    settle: (room, settlement) =>
      Effect.sync(() => {
        const [hosted, reign] = [shards.rooms.get(room), shards.reignOver(room)]
        if (reign === null) return false
        const message = { _tag: "settle", reign, room, ...settlement } as const
        if (hosted === undefined) {
          if (reign.host !== peerId) context.post.sendInput(reign.host, message)
          return false
        }
        // The next version delivers a sealed room's effects again, with the same keys.
        if (hosted.state.sealed !== undefined) return false
        if (hosted.state.ended || !pendingIn(hosted.state).some(({ key }) => key === settlement.key)) return false
        shards.handleRequest(peerId, message)
        shards.flush()
        return true
      }),
    isOnlyHolder: Effect.sync(() => [...shards.rooms.values()].some((room) => room.journal.kept < room.pendingAtSeq))
  })
  return index
})
