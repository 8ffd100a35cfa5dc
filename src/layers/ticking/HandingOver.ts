/** Hands a healthy host's reign to a peer that has all of its logs. */
import { Duration, Effect, Stream } from "effect"
import type { PeerId } from "../../protocol/Ids.ts"
import type { ElectionService } from "../../services/Election.ts"
import { errand } from "../../services/Organs.ts"
import type { HostContext } from "./HostContext.ts"
import * as Succession from "./Succession.ts"
import type { Syncing } from "./Syncing.ts"

/** The peers that could take over now. */
export const eligibleSuccessors = ({ hosting, store }: HostContext): ReadonlyArray<PeerId> =>
  hosting === null ? [] : hosting.followers.inStep(store)

/** Returns false if the peer lags or is gone. `running` is reopened if this node keeps hosting. */
export const handOverTo = (
  context: HostContext,
  { step }: Syncing,
  election: ElectionService,
  running: Effect.Latch
): (to: PeerId) => Effect.Effect<boolean> => {
  const { buffers, links, store } = context
  return Effect.fnUntraced(function*(to: PeerId) {
    const mine = context.hosting
    if (mine === null || !mine.running || !mine.followers.inStep(store).includes(to)) return false
    if (context.sleep?.owes(mine, to)) return false
    yield* step(mine, { _tag: "suspended" })
    const cuts = store.ids().filter((room) => !mine.followers.hasDeclined(to, room)).map((room) => ({
      room,
      seq: store.get(room)!.state.seq
    }))
    if (!(yield* election.handOver(to, cuts))) {
      yield* step(mine, { _tag: "resumed" })
      return yield* Effect.as(running.open, false)
    }
    for (const [room, buffer] of buffers) {
      for (const [seat, inputs, ticks] of buffer.drain()) {
        const named = ticks !== undefined && { ticks }
        yield* links.send(to, "input", { _tag: "inputs", reign: mine.reign, room, seat, inputs, ...named })
      }
    }
    return true
  })
}

/** Accepts a host's offer once this node has all of its events, unless that takes too long. */
export const acceptOffers = (context: HostContext, election: ElectionService) => {
  const { config, detector, rooms } = context
  return errand(
    "handover offers",
    Stream.runForEach(election.offers, (offer) =>
      Effect.gen(function*() {
        context.offered = offer.reign
        const withinMs = yield* Succession.handoverTimeoutMs(detector, config.handoverMs)
        const takeOver = Effect.zipRight(rooms.reached(offer.cuts), election.takeOver(offer.reign))
        yield* Effect.timeoutOption(takeOver, Duration.millis(withinMs))
      }))
  )
}
