/** A replica and its journal: rooms come back from it, all that is folded goes into it, and screens see only what it has kept. */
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

  /** What screens may see as soon as it is kept. */
  const owed = new Map<RoomId, { readonly seq: Seq; readonly epoch: Epoch }>()
  const show = (room: RoomId, seq: Seq, epoch: Epoch): void => {
    const kept = journal.keptUpTo(room)
    if (kept < seq) owed.set(room, { seq, epoch })
    else owed.delete(room)
    // A log that was closed where it stood may have events before its end that are no part of the host's.
    if (kept < seq && folding.rooms.get(room)?.state.ended === true) return
    // A newer reign may have been accepted since it was decided: what screens see is its matter from then on.
    if ((election.now().reign?.epoch ?? 0) <= epoch) folding.show(room, Math.min(seq, kept) as Seq)
  }
  journal.watch(Effect.sync(() => owed.forEach(({ epoch, seq }, room) => show(room, seq, epoch))))

  return {
    restart,
    show,
    trouble: journal.trouble,
    /** Who has accepted a reign before may have held what nobody else does. */
    forgot: () => isAsFound && acceptedBefore !== null && !(isWhole && rooms.length === found.length),
    heads: (): ReadonlyArray<Head> =>
      folding.rooms.heads().map((head) => isAsFound ? { ...head, restored: true } : head),
    /** A majority counts on a node's word that it holds events, also after a restart: so that word waits for the journal. */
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
