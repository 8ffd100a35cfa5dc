/**
 * Connects a replica to its journal: restores rooms from it, appends every applied event, and shows clients only what
 * is written.
 */
import { Effect } from "effect"
import type { Folding } from "../../core/replica/Folding.ts"
import type { RoomState } from "../../core/Room.ts"
import type { Restart } from "../../core/sync/ColdStart.ts"
import type { Event, Head } from "../../protocol/Event.ts"
import type { Epoch, RoomId, Seq } from "../../protocol/Ids.ts"
import { compare, type ReignRef } from "../../protocol/Reign.ts"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import { Election } from "../../services/Election.ts"
import { Journal } from "../../services/Journal.ts"
import { NodeIdentity } from "../../services/NodeIdentity.ts"
import { Stalls } from "../../services/Stalls.ts"

export type Keeping = Effect.Effect.Success<ReturnType<typeof make>>

export const make = Effect.fnUntraced(function*(folding: Folding) {
  const journal = yield* Journal
  const election = yield* Election
  const { quorum } = yield* ClusterConfig
  const { acceptedBefore, peerId } = yield* NodeIdentity
  const { ends, isWhole, rooms: found } = journal.found

  // A journal whose node has lost its identity is ahead of every reign that the node would claim.
  const isOwn = ({ reign }: Pick<Head, "reign">) => acceptedBefore !== null && compare(reign, acceptedBefore) <= 0
  const rooms = found.filter(isOwn)
  for (const end of ends.filter(isOwn)) folding.conclude(end)
  for (const state of rooms) folding.adopt(state, state.reign)
  const others = [...acceptedBefore?.members ?? [], ...rooms.flatMap(({ seats }) => seats.map(({ node }) => node))]
  const { ranMs } = yield* Stalls
  const startedMs = ranMs()
  const restart: Restart | null = rooms.length === 0 ? null : {
    ranMs: () => ranMs() - startedMs,
    others: [...new Set(others)].filter((id) => id !== peerId)
  }
  if (restart !== null) yield* Effect.logInfo(`back from the journal: ${rooms.map(({ room }) => room).join(", ")}`)
  let isAsFound = true

  /** What clients may see as soon as the journal has written it. */
  const owed = new Map<RoomId, { readonly seq: Seq; readonly epoch: Epoch }>()
  const show = (room: RoomId, seq: Seq, epoch: Epoch): void => {
    const kept = journal.keptUpTo(room)
    if (kept < seq) owed.set(room, { seq, epoch })
    else owed.delete(room)
    // A log that was closed at its current end may hold events that are not in the host's log.
    if (kept < seq && folding.rooms.get(room)?.state.ended === true) return
    // If a newer reign was accepted meanwhile, that reign decides what clients see.
    if ((election.now().reign?.epoch ?? 0) <= epoch) folding.show(room, Math.min(seq, kept) as Seq)
  }
  journal.watch(Effect.sync(() => owed.forEach(({ epoch, seq }, room) => show(room, seq, epoch))))

  return {
    restart,
    show,
    trouble: journal.trouble,
    /** A node that accepted a reign before its restart may have held events that no other node has. */
    forgot: () => isAsFound && acceptedBefore !== null && !(isWhole && rooms.length === found.length),
    heads: (): ReadonlyArray<Head> =>
      folding.rooms.heads().map((head) => isAsFound ? { ...head, restored: true } : head),
    /**
     * A majority relies on a node's acknowledgement even across a restart, so acknowledgements wait for the journal.
     */
    vouch: quorum ? journal.onceKept : (effect: Effect.Effect<unknown>) => effect,
    folded: (state: RoomState, event: Event): void => {
      isAsFound = false
      journal.append(state, event._tag === "opened" ? null : event)
    },
    adopt: (snapshot: RoomState, reign: ReignRef): boolean => {
      if (!folding.adopt(snapshot, reign)) return false
      isAsFound = false
      owed.delete(snapshot.room)
      journal.append(snapshot, null)
      return true
    },
    conclude: (end: Head): void => {
      folding.conclude(end)
      journal.conclude(end)
    }
  }
})
