/**
 * Connects a replica to its journal: restores rooms from it, appends every applied event, and shows clients only what
 * is written.
 */
import { Effect } from "effect"
import * as ColdStart from "../../../core/replication/ColdStart.ts"
import * as Forks from "../../../core/replication/Forks.ts"
import type { LogApplier } from "../../../core/replication/replica/LogApplier.ts"
import { Restored } from "../../../core/replication/replica/Restored.ts"
import { headOf } from "../../../core/replication/RoomStore.ts"
import type { Deploy } from "../../../core/replication/updates/Deploy.ts"
import * as Nonces from "../../../core/room/Nonces.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { Cut, Event, Head } from "../../../protocol/Event.ts"
import type { Epoch, RoomId, Seq } from "../../../protocol/Ids.ts"
import { compare, equals, type ReignRef } from "../../../protocol/Reign.ts"
import { Election } from "../../../services/Election.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { Stalls } from "../../../services/network/Stalls.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { Journal } from "../../../services/storage/Journal.ts"
import { Pairing } from "../../../services/tab/Pairing.ts"
import type { UndonePlay } from "../../hosting/UndonePlay.ts"
import { BackendHooks } from "./BackendHooks.ts"
import * as Blocking from "./Blocking.ts"

export type ReplicaJournal = Effect.Effect.Success<ReturnType<typeof make>>

const showing = Effect.fnUntraced(function*(logApplier: LogApplier) {
  const journal = yield* Journal
  const election = yield* Election
  /** What clients may see as soon as the journal has written it. */
  const owed = new Map<RoomId, { readonly seq: Seq; readonly epoch: Epoch }>()
  const show = (room: RoomId, seq: Seq, epoch: Epoch): void => {
    const kept = journal.keptUpTo(room)
    if (kept < seq) owed.set(room, { seq, epoch })
    else if (owed.size > 0) owed.delete(room)
    // A log that was closed at its current end may hold events that are not in the host's log.
    if (kept < seq && logApplier.rooms.get(room)?.state.ended === true) return
    // If a newer reign was accepted meanwhile, that reign decides what clients see.
    if ((election.now().reign?.epoch ?? 0) <= epoch) logApplier.show(room, Math.min(seq, kept) as Seq)
  }
  journal.watch(Effect.sync(() => owed.forEach(({ epoch, seq }, room) => show(room, seq, epoch))))
  return { owed, show }
})

export const make = Effect.fnUntraced(function*(logApplier: LogApplier, undone: UndonePlay, deploy: Deploy) {
  const journal = yield* Journal
  const election = yield* Election
  const { quorum } = yield* ClusterConfig
  const deleted = (yield* BackendHooks)?.deleted
  const { tickRate } = yield* CurrentGame
  const { acceptedBefore, peerId } = yield* NodeIdentity
  const { abandonedMs = 0, ends, isCurrent = false, isWhole, rooms: found } = journal.found

  // If the node has lost its identity file, its journal has a higher epoch than any that it would claim.
  const isOwn = ({ reign }: Pick<Head, "reign">) => acceptedBefore !== null && compare(reign, acceptedBefore) <= 0
  const rooms = found.filter(isOwn)
  if (rooms.length < found.length) {
    yield* Effect.logWarning(
      "The journal holds matches that are newer than this node's identity.json, so they are not continued. "
        + "\"hostless replay list\" shows them."
    )
  }
  const restored = new Restored(isCurrent ? [] : rooms, peerId, tickRate)
  const justBegun = ColdStart.justBegunSeq(tickRate)
  const abandonedTicks = abandonedMs * tickRate / 1_000
  let isAsFound = !isCurrent
  let isIdle = true
  for (const end of ends.filter(isOwn)) logApplier.conclude(end)
  const blocking = yield* Blocking.make(logApplier, quorum)
  for (const state of rooms) if (!blocking.rooms.outranks(state)) logApplier.adopt(state, state.reign)
  const others = [...acceptedBefore?.members ?? [], ...rooms.flatMap(({ seats }) => seats.map(({ node }) => node))]
  const clock = yield* Effect.clock
  const { ranMs } = yield* Stalls
  const startedMs = ranMs()
  const restart: ColdStart.Restart | null = rooms.length === 0 || isCurrent ? null : {
    abandonedTicks,
    ranMs: () => ranMs() - startedMs,
    others: [...new Set(others)].filter((id) => id !== peerId),
    isIdle: () => isIdle,
    prevailsOver: (head) => {
      const own = rooms.find(({ room }) => room === head.room)
      return own !== undefined && own === logApplier.rooms.get(own.room)?.state
        && ColdStart.prevails(headOf(own), head, justBegun)
        && !ColdStart.mayBeAbandoned(headOf(own), head, abandonedTicks)
    }
  }
  if (restart !== null) yield* Effect.logInfo("restored from the journal", { rooms: rooms.map(({ room }) => room) })

  const { owed, show } = yield* showing(logApplier)
  const followed = (): void => {
    isAsFound = false
    isIdle = false
    deploy.hasCaughtUp = true
    journal.caughtUp()
  }

  const pairing = yield* Pairing
  /** A host's log may end with moves that its partner never got. The sole member's does not, and nor does the partner's. */
  const isConfirmed = (): boolean => {
    const membership = pairing?.membership
    return membership?._tag === "alone" || (membership?._tag === "paired" && !membership.isInviter && isAsFound)
  }

  return {
    isConfirmed,
    blocking,
    deleted,
    followed,
    restart,
    show,
    trouble: journal.trouble,
    shown: (room: RoomId): void => restored.release(room),
    /** Set while a stored match has only just been resumed. */
    precedence: (): { readonly outranksUpTo?: number } => {
      if (restart === null || restart.ranMs() > ColdStart.justBegunMs) return {}
      const resumed = rooms.filter(({ room, seed }) => logApplier.rooms.get(room)?.state.seed === seed)
      const length = Math.max(0, ...resumed.map(ColdStart.lengthOf)) - abandonedTicks
      return { outranksUpTo: ColdStart.outranksUpTo(length, justBegun) }
    },
    /**
     * A node that accepted a reign before its restart may have held events that no other node has. A snapshot does not
     * make up for them, because it may come from a sync that never completed.
     */
    forgot: () => isIdle && acceptedBefore !== null && !(isWhole && rooms.length === found.length),
    heads: (): ReadonlyArray<Head> =>
      logApplier.rooms.heads().map((head) => {
        const state = logApplier.rooms.get(head.room)?.state
        const nonce = state && Nonces.of(state, head.reign)
        const own: Head = { ...head, ...(nonce !== undefined && { nonce }), ...(isAsFound && { restored: true }) }
        return Forks.withPlay(own, state, isConfirmed())
      }),
    /**
     * A majority relies on a node's acknowledgement even across a restart, so acknowledgements wait for the journal.
     */
    vouch: quorum ? journal.onceKept : (effect: Effect.Effect<unknown>) => effect,
    /** The same for the acknowledgement of several logs. One room's sync does not delay the others. */
    vouchFor: (cuts: ReadonlyArray<Cut>, send: (cuts: ReadonlyArray<Cut>) => Effect.Effect<unknown>) =>
      quorum ? journal.acknowledge(cuts, send) : send(cuts),
    applied: (state: RoomState, event: Event): void => {
      followed()
      journal.append(state, event._tag === "opened" ? null : event)
      blocking.lift(state.room)
    },
    adopt: (snapshot: RoomState, reign: ReignRef): boolean => {
      if (deleted?.has(snapshot)) return false
      if (reign.host === peerId && blocking.rooms.outranks(snapshot)) return false
      const before = logApplier.rooms.get(snapshot.room)?.state
      if (!logApplier.adopt(snapshot, reign)) return false
      if (before !== undefined && !logApplier.mayRun(before)) {
        deploy.changedAtMs = Monotonic.nowMs(clock)
      }
      const now = election.now().reign
      // A recovery gives up what only the missing members held.
      const isSameLine = equals(now?.root ?? null, acceptedBefore?.root ?? null)
        && now?.recoveries === acceptedBefore?.recoveries
      const replaced = restored.replace(snapshot, quorum && isSameLine)
      if (replaced !== null) undone.stored(replaced, snapshot, reign)
      // A room that a host has fetched but cannot run does not mean that play has resumed.
      isAsFound &&= !logApplier.mayRun(snapshot) && reign.host === peerId
      owed.delete(snapshot.room)
      journal.append(snapshot, null)
      blocking.lift(snapshot.room)
      return true
    },
    conclude: (end: Head): void => {
      restored.release(end.room)
      logApplier.conclude(end)
      journal.conclude(end)
      if (!blocking.rooms.outranks(end)) blocking.lift(end.room)
    }
  }
})
