/** Shows clients more of the logs as the host's followers, or its own journal, acknowledge them. */
import { Effect } from "effect"
import { Unreadable } from "../../core/codec/Bits.ts"
import { unpackHeld } from "../../core/codec/Logs.ts"
import { staysClosed } from "../../core/replica/BlockedRooms.ts"
import type { Cut } from "../../protocol/Event.ts"
import type { PeerId, RoomId } from "../../protocol/Ids.ts"
import type { Held, Holds } from "../../protocol/Replication.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting } from "./Hosting.ts"
import type { Ordering } from "./Ordering.ts"

export const make = (
  { links, store }: HostContext,
  { showWhatIsHeld }: Ordering,
  askAgain: (mine: Hosting, peer: PeerId, cut: Cut) => Effect.Effect<unknown>
) => {
  const showMore = (mine: Hosting, rooms: ReadonlyArray<RoomId>): Effect.Effect<unknown> => {
    const logs: Array<Cut> = []
    for (const room of rooms) {
      const shown = showWhatIsHeld(mine, room)
      if (shown !== null) logs.push({ room, seq: shown })
    }
    return logs.length === 0 || mine.sync.quorum === null
      ? Effect.void
      : links.broadcast(mine.followers.peers, "replication", { _tag: "shown", reign: mine.reign, logs })
  }

  return {
    /** A follower has acknowledged more events. */
    held: (mine: Hosting, from: PeerId, message: typeof Held.Type | typeof Holds.Type): Effect.Effect<unknown> => {
      const said = message._tag === "holds"
        ? unpackHeld(message.bits)
        : { epoch: message.reign.epoch, logs: message.logs }
      if (said instanceof Unreadable) return links.reject(from, `acknowledgement: ${said.reason}`)
      if (said.epoch !== mine.reign.epoch || !mine.followers.has(from)) return Effect.void
      const uncounted = said.logs.filter(({ room, seq }) => !mine.followers.acknowledged(from, room, seq))
      const shown = showMore(mine, said.logs.map(({ room }) => room))
      return uncounted.length === 0
        ? shown
        : Effect.andThen(shown, Effect.forEach(uncounted, (cut) => askAgain(mine, from, cut)))
    },

    /**
     * Call when followers have reported their heads. A room that ended in an earlier reign gets no more events, so no
     * acknowledgement will follow.
     */
    showEnds: (mine: Hosting): Effect.Effect<unknown> =>
      showMore(mine, store.ids().filter((room) => store.get(room)!.state.ended)),

    /** A follower cannot hold the room. */
    declined: (mine: Hosting, from: PeerId, room: RoomId): Effect.Effect<unknown> => {
      if (store.get(room) === undefined) return Effect.void
      mine.followers.lacks(from, room, staysClosed(room, mine.sync.quorum !== null) ? "declined" : "unprotected")
      return showMore(mine, [room])
    },

    /** The journal has written more events. */
    kept: (mine: Hosting): Effect.Effect<unknown> => mine.running ? showMore(mine, store.ids()) : Effect.void
  }
}
