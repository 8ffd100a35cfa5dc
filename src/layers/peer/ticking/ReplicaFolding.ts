/**
 * `Replica` for ticking games: applies what the host replicates, answers a new host's sync requests, and reports each
 * host change. `core/replication/replica` decides what is applied and what is shown.
 */
import { Context, Deferred, Effect, Layer, PubSub, Stream, Struct } from "effect"
import { logsCodec } from "../../../core/data/codec/Logs.ts"
import { mayRun, rulesOf } from "../../../core/host/RulesId.ts"
import { hasPlayers } from "../../../core/host/sequencer/Lifecycle.ts"
import { isLossless } from "../../../core/replication/replica/Continuity.ts"
import { Failovers } from "../../../core/replication/replica/Failovers.ts"
import { LogApplier } from "../../../core/replication/replica/LogApplier.ts"
import type { ReignChange } from "../../../core/replication/replica/ReignHistory.ts"
import { weigh } from "../../../core/replication/replica/Weighing.ts"
import { type HeldRooms, invariants, trackerOf } from "../../../core/replication/RoomStore.ts"
import type { Cut } from "../../../protocol/Event.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { equals, ref, type Reign } from "../../../protocol/Reign.ts"
import { guard } from "../../../protocol/Validation.ts"
import { Election } from "../../../services/Election.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { Replica, type ReplicaService } from "../../../services/host/Replica.ts"
import { RoomOrdering, type RoomOrderingService } from "../../../services/host/RoomOrdering.ts"
import { MessageQueues } from "../../../services/MessageQueues.ts"
import { FailureDetector } from "../../../services/network/FailureDetector.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { Inspector } from "../../../services/node/Inspector.ts"
import { Invariants } from "../../../services/node/Invariants.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import { DevHooks } from "../../hosting/DevHooks.ts"
import { Supervision } from "../../hosting/faults/Supervision.ts"
import { idleUntil } from "../../hosting/LastHeard.ts"
import * as RoomEnds from "../../hosting/RoomEnds.ts"
import { ShownRooms } from "../../hosting/ShownRooms.ts"
import * as UndonePlay from "../../hosting/UndonePlay.ts"
import { handleEach, queued } from "../../network/queues/HandleEach.ts"
import { noBackend } from "./BackendHooks.ts"
import * as Deploying from "./Deploying.ts"
import * as Desyncs from "./Desyncs.ts"
import * as Following from "./Following.ts"
import * as ReplicaJournal from "./ReplicaJournal.ts"
import { noSleep, SleepHooks } from "./SleepHooks.ts"
import * as SyncAnswers from "./SyncAnswers.ts"

const rememberedMax = 8
/** A node that failed this long before the last tick may still have been the only other one to hold a tick. */
const recentMs = 100

/**
 * Checks a notice's claim that nothing was lost, which `Failovers` bases on one room of one node.
 *
 * `losses` counts the losses that this node has reported.
 */
const makeLossCheck = Effect.fnUntraced(function*(losses: () => number) {
  const election = yield* Election
  const clock = yield* Effect.clock
  const detector = yield* FailureDetector
  const { quorum } = yield* ClusterConfig
  const nowMs = (): number => Monotonic.nowMs(clock)
  let reigns: ReadonlyArray<{ readonly reign: Reign; readonly losses: number }> = []
  let failures: ReadonlyArray<{ readonly peerId: PeerId; readonly atMs: number }> = []

  yield* election.watch(({ reign, role }) =>
    Effect.sync(() => {
      if (reign === null || role === "electing" || equals(reign, reigns.at(-1)?.reign ?? null)) return
      reigns = [...reigns, { reign, losses: losses() }].slice(-rememberedMax)
    })
  )
  yield* detector.watch((change) =>
    Effect.sync(() => {
      if (change._tag !== "down" && change._tag !== "suspected") return
      failures = [...failures, { peerId: change.peerId, atMs: nowMs() }].slice(-rememberedMax)
    })
  )

  return (change: ReignChange): ReignChange => {
    const at = reigns.findLastIndex(({ reign }) => equals(reign, change.from))
    const from = reigns[at]?.reign ?? null
    const to = reigns.at(-1)?.reign
    const sinceMs = nowMs() - (change.failoverMs ?? 0) - recentMs
    const hasOtherFailure = failures.some(({ atMs, peerId }) => atMs >= sinceMs && peerId !== from?.host)
    const nothingLost = change.nothingLost && to !== undefined && reigns[at + 1]?.losses === losses()
      && isLossless({ cause: change.cause, from, to, hasQuorum: quorum, hasOtherFailure })
    return { ...change, nothingLost }
  }
})

const noticesMax = 64
/** The notice of a host change is delayed so that the reign's first tick goes out before it. */
const noticeDelayMs = 5

/** Callers waiting until all events up to given cuts have been applied. */
class Reached {
  private waiting: Array<{ readonly cuts: ReadonlyArray<Cut>; readonly done: Deferred.Deferred<void> }> = []

  /** Call after applying events. */
  look(rooms: HeldRooms): void {
    if (this.waiting.length === 0) return
    this.waiting = this.waiting.filter(({ cuts, done }) => {
      const open = cuts.some((cut) => (rooms.get(cut.room)?.state.seq ?? 0) < cut.seq)
      if (!open) Deferred.unsafeDone(done, Effect.void)
      return open
    })
  }

  wait(rooms: HeldRooms, cuts: ReadonlyArray<Cut>): Effect.Effect<void> {
    return Effect.flatMap(Deferred.make<void>(), (done) => {
      this.waiting.push({ cuts, done })
      this.look(rooms)
      return Deferred.await(done)
    })
  }
}

/** The layer of a whole engine, which supplies the hooks. */
export const hooked = Layer.scopedContext(
  Effect.gen(function*() {
    const game = yield* CurrentGame
    const election = yield* Election
    const links = yield* PeerLinks
    const queues = yield* MessageQueues
    const notices = yield* PubSub.sliding<Stream.Stream.Success<ReplicaService["notices"]>>(noticesMax)
    const nowMs = yield* Monotonic.reader
    let framesFenced = 0

    const notify = yield* queued("host change notices", noticesMax)
    const failovers = new Failovers((change) =>
      notify(
        Effect.delay(
          Effect.suspend(() => notices.offer({ _tag: "host-changed", change: checked(change) })),
          noticeDelayMs
        )
      ), yield* idleUntil(nowMs))
    const { check } = yield* Invariants
    const reached = new Reached()
    const applied: Following.Dependencies["restored"] = (state, reign) => {
      const mayRest = state.stranded !== undefined || (game.lifetime !== undefined && !hasPlayers(state))
      failovers.applied(state.room, reign, state.clock, nowMs(), mayRest)
      reached.look(rooms)
      check("replica", invariants, rooms)
    }
    const undone = yield* UndonePlay.make(notices)
    const dev = yield* DevHooks
    const inspector = yield* Inspector
    const { applier } = (yield* Supervision).ruleRunner
    const logApplier: LogApplier = new LogApplier(
      game,
      guard(game.Input),
      {
        applied: (state, reign, event) => {
          dev?.applied(state, event)
          stored.applied(state, event)
          applied(state, reign)
        },
        shown: (state) => {
          stored.shown(state.room)
          shownRooms.publish(state)
        },
        lost: (room, lost, shown) => {
          failovers.parted(room)
          undone.shown(shown, lost, rooms.get(room)!.state)
        },
        ended: yield* RoomEnds.make(notices)
      },
      applier,
      (state) => mayRun(rules, state)
    )
    const { rooms } = logApplier
    const rules = rulesOf(game)
    const deploying = yield* Deploying.make(rooms)
    const lossesTold = (): number => logApplier.counters.lossesTold + undone.counters.storedLosses
    const checked = yield* makeLossCheck(lossesTold)
    const shownRooms = new ShownRooms((room) => rooms.get(room)?.shown)
    const stored = yield* ReplicaJournal.make(logApplier, undone, deploying.deploy)
    const desyncs = yield* Desyncs.make(rooms)
    const fenced = () => void framesFenced++
    const follow = Following.make({
      game,
      election,
      links,
      logApplier,
      stored,
      desyncs,
      deploying,
      restored: applied,
      fenced: (message, sent) => {
        fenced()
        inspector?.fenced(message, sent)
      }
    })
    const codec = logsCodec(game.Input).hash
    const sleeps = (yield* SleepHooks) !== null
    const answers = SyncAnswers.make({ rooms, election, links, stored, fenced, codec, sleeps })
    yield* handleEach("replication", queues.take("replication"), ({ from, message }) => follow(from, message))
    yield* handleEach(
      "sync requests",
      queues.take("sync"),
      ({ from, message }) => answers.onSync(from, message)
    )
    yield* election.watch(({ cause, reign }) =>
      Effect.suspend(() => {
        if (reign === null) return Effect.void
        failovers.reigned(ref(reign), cause)
        return answers.accepted(reign)
      })
    )
    yield* election.weigh(() => ({
      ...weigh(rooms.ids().map((room) => rooms.get(room)!.state)),
      ...stored.precedence(),
      heldEpoch: () => Math.max(0, ...rooms.heads().map(({ reign }) => reign.epoch))
    }))

    const replica: ReplicaService = {
      rooms: Effect.sync(() => rooms.ids().flatMap((room) => logApplier.runnable(room) ?? [])),
      state: (room) => Effect.sync(() => logApplier.runnable(room)),
      now: (room) => logApplier.runnable(room),
      barred: () => Effect.never,
      update: deploying.status,
      track: () => trackerOf(rooms),
      shown: (room) => shownRooms.stream(room),
      follow: (room, listener) => shownRooms.follow(room, listener),
      notices: Stream.fromPubSub(notices),
      trouble: () => desyncs.trouble() ?? stored.trouble(),
      reigns: Effect.sync(() => failovers.statuses),
      counters: Effect.sync(() => ({ framesFenced, ...logApplier.counters, lossesTold: lossesTold() }))
    }
    const ordering: RoomOrderingService = {
      store: rooms,
      deploying,
      append: (room, drafts, reign, states) => logApplier.append(room, drafts, reign, states),
      ...Struct.pick(stored, "adopt", "blocking", "conclude", "forgot", "isConfirmed", "restart", "show"),
      evict: (room) => logApplier.evict(room),
      lastTickAt: () => failovers.lastTickAt,
      reached: (cuts) => reached.wait(rooms, cuts)
    }
    return Context.make(Replica, replica).pipe(Context.add(RoomOrdering, ordering))
  })
)

/** Its rooms never sleep, and it answers no backend. */
export const layer = Layer.provide(hooked, [noSleep, noBackend])
