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
  { links, store }: HostContext,
  { showWhatIsHeld }: Ordering,
  askAgain: (hosting: Hosting, peer: PeerId, cut: Cut) => Effect.Effect<unknown>
) => {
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
      const uncounted = said.logs.filter(({ room, seq }) => !hosting.followers.acknowledged(from, room, seq))
      const shown = showMore(hosting, said.logs.map(({ room }) => room))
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
