/** A host's handling of rooms that a peer has, but that cannot reach the host. The sync completes without them. */
import { Effect } from "effect"
import { isEndOf } from "../../../core/replication/RoomStore.ts"
import { compareHeads } from "../../../core/room/Room.ts"
import * as Sync from "../../../core/sync/Sync.ts"
import type { Head } from "../../../protocol/Event.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { compare } from "../../../protocol/Reign.ts"
import type { SyncAnswer } from "../../../protocol/Replication.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting } from "./Hosting.ts"

/** Tells followers which rooms are closed, so that they refuse those rooms' clients and keep them closed as hosts. */
export const announce = (
  { links, rooms, store }: HostContext,
  { reign }: Hosting,
  peers: Iterable<PeerId>,
  heads: ReadonlyArray<Head> = rooms.blocking.rooms.heads.filter(({ room }) => store.get(room) === undefined) ?? []
): Effect.Effect<unknown> => {
  if (heads.length === 0) return Effect.void
  return links.broadcast(peers, "replication", { _tag: "blocked", reign, heads })
}

export const make = (context: HostContext) => {
  const { rooms: { blocking }, store } = context

  /** Whether the host would have continued from this log, had it been usable. */
  const prevails = (hosting: Hosting, from: PeerId, head: Head): boolean => {
    const own = store.head(head.room)
    if (compare(head.reign, hosting.reign) > 0 || (own !== undefined && compareHeads(own, head) >= 0)) return false
    if (store.get(head.room) === undefined) return true
    return !hosting.hasBegun &&
      (hosting.sync.quorum === null ? own!.seed === head.seed : Sync.mayCount(hosting.sync, from))
  }

  const block = Effect.fnUntraced(function*(hosting: Hosting, from: PeerId, head: Head, reason: string) {
    if (!prevails(hosting, from, head)) return
    yield* blocking.block(head, reason)
    if (blocking.rooms.isClosed(head.room)) yield* announce(context, hosting, hosting.followers.peers, [head])
  })

  /** The peer's copy is not requested again in this sync. */
  const skip = (hosting: Hosting, from: PeerId, head: Head, reason: string): Effect.Effect<void> => {
    if (hosting.sync.answers.get(from)?.some(({ room }) => room === head.room)) {
      hosting.skipped.add(`${from} ${head.room}`)
    }
    return block(hosting, from, head, reason)
  }

  return {
    skip,

    isUnusable: (hosting: Hosting, peer: PeerId, head: Head): boolean =>
      hosting.skipped.has(`${peer} ${head.room}`) || blocking.rooms.outranks(head) === true ||
      context.port?.isDeleted(head) === true,

    /** Call it before the sync gets the answer. */
    answered: Effect.fnUntraced(
      function*(hosting: Hosting, from: PeerId, { blocked = [], heads }: typeof SyncAnswer.Type) {
        for (const head of blocked) yield* block(hosting, from, head, `node ${from} cannot load its latest state`)
        for (const head of blocking.rooms.heads ?? []) {
          const end = [heads, ...hosting.sync.answers.values()].flat().find((one) =>
            one.room === head.room && isEndOf(one, head)
          )
          if (end !== undefined && store.get(head.room) === undefined) context.rooms.conclude(end)
        }
      }
    )
  }
}
