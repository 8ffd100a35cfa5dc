/** Shows clients more of the logs as the host's followers, or its own journal, acknowledge them. */
import { Effect } from "effect"
import { Unreadable } from "../../../core/data/codec/Bits.ts"
import { unpackHeld } from "../../../core/data/codec/Logs.ts"
import { staysClosed } from "../../../core/replication/replica/BlockedRooms.ts"
import type { Cut } from "../../../protocol/Event.ts"
import type { PeerId, RoomId } from "../../../protocol/Ids.ts"
import type { Held, Holds } from "../../../protocol/Replication.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting } from "./Hosting.ts"
import type { Ordering } from "./Ordering.ts"

export const make = (
  context: HostContext,
  { release, showWhatIsHeld }: Ordering,
  askAgain: (hosting: Hosting, peer: PeerId, cut: Cut) => Effect.Effect<unknown>
) => {
  const { links, store } = context
  const showMore = (hosting: Hosting, rooms: ReadonlyArray<RoomId>): Effect.Effect<unknown> => {
    const logs: Array<Cut> = []
    for (const room of rooms) {
      const shown = showWhatIsHeld(hosting, room)
      if (shown !== null) logs.push({ room, seq: shown })
    }
    return logs.length === 0 || hosting.sync.quorum === null
      ? Effect.void
      : links.broadcast(hosting.followers.peers, "replication", { _tag: "shown", reign: hosting.reign, logs })
  }

  return {
    /** A follower has acknowledged more events. */
    held: (hosting: Hosting, from: PeerId, message: typeof Held.Type | typeof Holds.Type): Effect.Effect<unknown> => {
      const said = message._tag === "holds"
        ? unpackHeld(message.bits)
        : { epoch: message.reign.epoch, logs: message.logs }
      if (said instanceof Unreadable) return links.reject(from, `acknowledgement: ${said.reason}`)
      if (said.epoch !== hosting.reign.epoch || !hosting.followers.has(from)) return Effect.void
      const { followers } = hosting
      const rooms = said.logs.map(({ room }) => room)
      const awaited = from === followers.partner ? rooms.filter((room) => followers.awaitsPartner(room)) : []
      const uncounted = said.logs.filter(({ room, seq }) => !followers.acknowledged(from, room, seq))
      if (followers.partner === null) context.pair?.look()
      const here = showMore(hosting, rooms)
      // The partner has shown the events that it acknowledges in packed form.
      const shown = awaited.length === 0
        ? here
        : Effect.zipRight(here, release(hosting, awaited, message._tag === "holds" ? from : null))
      return uncounted.length === 0
        ? shown
        : Effect.andThen(shown, Effect.forEach(uncounted, (cut) => askAgain(hosting, from, cut)))
    },

    /**
     * Call when followers have reported their heads. A room that ended in an earlier reign gets no more events, so no
     * acknowledgement will follow.
     */
    showEnds: (hosting: Hosting): Effect.Effect<unknown> =>
      showMore(hosting, store.ids().filter((room) => store.get(room)!.state.ended)),

    /** The host has another partner, or none. */
    showAll: (hosting: Hosting): Effect.Effect<unknown> => {
      for (const room of store.ids()) showWhatIsHeld(hosting, room)
      return release(hosting, store.ids(), null)
    },

    /** A follower cannot hold the room. */
    declined: (hosting: Hosting, from: PeerId, room: RoomId): Effect.Effect<unknown> => {
      if (store.get(room) === undefined) return Effect.void
      hosting.followers.lacks(from, room, staysClosed(room, hosting.sync.quorum !== null) ? "declined" : "unprotected")
      return showMore(hosting, [room])
    },

    /** The journal has written more events. */
    kept: (hosting: Hosting): Effect.Effect<unknown> => hosting.running ? showMore(hosting, store.ids()) : Effect.void
  }
}
