/** After a cold start, a peer whose journal goes further than the host has come is asked for its rooms before it follows. */
import { Effect } from "effect"
import type { RoomState } from "../../core/Room.ts"
import { headOf } from "../../core/RoomStore.ts"
import { overtakes } from "../../core/sync/ColdStart.ts"
import type { Head } from "../../protocol/Event.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type { Desk } from "./Desk.ts"
import type { Hosting } from "./Hosting.ts"

type Activate = (mine: Hosting, peer: PeerId, heads: ReadonlyArray<Head>) => Effect.Effect<unknown>

export const make = ({ config, links, rooms, store }: Desk, activate: Activate) => ({
  /** In place of `activate`. */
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

  /** Whether it was asked for, and is to take the place of this node's room. */
  wins: (mine: Hosting, from: PeerId, snapshot: RoomState): boolean =>
    mine.late.get(from)?.has(snapshot.room) === true &&
    overtakes(headOf(snapshot), store.head(snapshot.room), mine.reign),

  /** It was seen to. With the last of its rooms the peer follows. */
  came: (mine: Hosting, from: PeerId, { room }: RoomState): Effect.Effect<unknown> => {
    const awaited = mine.late.get(from)
    if (awaited?.delete(room) !== true || awaited.size > 0) return Effect.void
    mine.late.delete(from)
    return activate(mine, from, mine.sync.answers.get(from) ?? [])
  }
})
