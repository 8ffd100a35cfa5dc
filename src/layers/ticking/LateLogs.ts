/** After a blackout, a peer whose journal is ahead of the host is asked for its rooms before it follows. */
import { Effect } from "effect"
import type { RoomState } from "../../core/Room.ts"
import { headOf } from "../../core/RoomStore.ts"
import { displaces, justBegunSeq, mayBeAbandoned, overtakes } from "../../core/sync/ColdStart.ts"
import type { Head } from "../../protocol/Event.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting } from "./Hosting.ts"

type Activate = (mine: Hosting, peer: PeerId, heads: ReadonlyArray<Head>) => Effect.Effect<unknown>

/** Whether a peer's stored log replaces the host's. */
const prevails = ({ game, rooms, store }: HostContext, mine: Hosting, stored: Head): boolean => {
  const own = store.head(stored.room)
  if (mayBeAbandoned(stored, own, rooms.restart?.abandonedTicks)) return false
  return displaces(stored, own, justBegunSeq(game.tickRate))
    || (rooms.restart !== null && overtakes(stored, own, mine.reign))
}

export const make = (context: HostContext, activate: Activate) => ({
  /** Replaces `activate`. */
  welcome: ((mine, peer, heads) => {
    const further = context.config.quorum
      ? []
      : heads.filter((head) => head.restored === true && prevails(context, mine, head))
    if (further.length === 0) return activate(mine, peer, heads)
    mine.late.set(peer, new Set(further.map(({ room }) => room)))
    return Effect.forEach(
      further,
      ({ room }) => context.links.send(peer, "sync", { _tag: "sync-fetch", reign: mine.reign, room })
    )
  }) satisfies Activate,

  /** Whether the snapshot was requested and should replace this node's room. */
  wins: (mine: Hosting, from: PeerId, snapshot: RoomState): boolean =>
    mine.late.get(from)?.has(snapshot.room) === true &&
    prevails(context, mine, headOf(snapshot)),

  /** The snapshot was handled. After its last room, the peer becomes a follower. */
  came: (mine: Hosting, from: PeerId, { room }: Pick<Head, "room">): Effect.Effect<unknown> => {
    const awaited = mine.late.get(from)
    if (awaited?.delete(room) !== true || awaited.size > 0) return Effect.void
    mine.late.delete(from)
    return activate(mine, from, mine.sync.answers.get(from) ?? [])
  }
})
