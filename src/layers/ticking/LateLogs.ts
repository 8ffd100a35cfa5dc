/** After a blackout, a peer whose journal is ahead of the host is asked for its rooms before it follows. */
import { Effect } from "effect"
import type { RoomState } from "../../core/Room.ts"
import { headOf } from "../../core/RoomStore.ts"
import { overtakes } from "../../core/sync/ColdStart.ts"
import type { Head } from "../../protocol/Event.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting } from "./Hosting.ts"

type Activate = (mine: Hosting, peer: PeerId, heads: ReadonlyArray<Head>) => Effect.Effect<unknown>

export const make = ({ config, links, rooms, store }: HostContext, activate: Activate) => ({
  /** Replaces `activate`. */
  welcome: ((mine, peer, heads) => {
    const further = config.quorum || rooms.restart === null
      ? []
      : heads.filter((head) => head.restored === true && overtakes(head, store.head(head.room), mine.reign))
    if (further.length === 0) return activate(mine, peer, heads)
    mine.late.set(peer, new Set(further.map(({ room }) => room)))
    return Effect.forEach(
      further,
      ({ room }) => links.send(peer, "sync", { _tag: "sync-fetch", reign: mine.reign, room })
    )
  }) satisfies Activate,

  /** Whether the snapshot was requested and should replace this node's room. */
  wins: (mine: Hosting, from: PeerId, snapshot: RoomState): boolean =>
    mine.late.get(from)?.has(snapshot.room) === true &&
    overtakes(headOf(snapshot), store.head(snapshot.room), mine.reign),

  /** The snapshot was handled. After its last room, the peer becomes a follower. */
  came: (mine: Hosting, from: PeerId, { room }: RoomState): Effect.Effect<unknown> => {
    const awaited = mine.late.get(from)
    if (awaited?.delete(room) !== true || awaited.size > 0) return Effect.void
    mine.late.delete(from)
    return activate(mine, from, mine.sync.answers.get(from) ?? [])
  }
})
