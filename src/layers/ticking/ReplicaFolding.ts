/**
 * `Replica` for ticking games: applies what the host replicates, answers a new host's sync requests, and reports each
 * host change. `core/replica` decides what is applied and what is shown.
 */
import { Context, Deferred, Effect, Layer, PubSub, Stream, Struct } from "effect"
import { logsCodec } from "../../core/codec/Logs.ts"
import { Folding } from "../../core/replica/Folding.ts"
import { Interregna } from "../../core/replica/Interregna.ts"
import { weigh } from "../../core/replica/Weighing.ts"
import { type HeldRooms, trackerOf } from "../../core/RoomStore.ts"
import { hasPlayers } from "../../core/sequencer/Lifecycle.ts"
import { mayRun, rulesOf } from "../../core/updates/RulesId.ts"
import type { Cut } from "../../protocol/Event.ts"
import { ref } from "../../protocol/Reign.ts"
import { guard } from "../../protocol/Validation.ts"
import * as Complete from "../../services/Complete.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { Inspector } from "../../services/Inspector.ts"
import { MessageQueues } from "../../services/MessageQueues.ts"
import * as Monotonic from "../../services/Monotonic.ts"
import { PeerLinks } from "../../services/PeerLinks.ts"
import { Replica, type ReplicaService } from "../../services/Replica.ts"
import { RoomOrdering, type RoomOrderingService } from "../../services/RoomOrdering.ts"
import * as Supervision from "../faults/Supervision.ts"
import { handleEach, queued } from "../queues/HandleEach.ts"
import * as Deploying from "./Deploying.ts"
import * as Desyncs from "./Desyncs.ts"
import { DevHooks } from "./DevHooks.ts"
import * as Following from "./Following.ts"
import * as HostChanges from "./HostChanges.ts"
import { idleUntil } from "./LastHeard.ts"
import * as ReplicaJournal from "./ReplicaJournal.ts"
import * as RoomEnds from "./RoomEnds.ts"
import { ShownRooms } from "./ShownRooms.ts"
import { SleepHooks } from "./SleepHooks.ts"
import * as SyncAnswers from "./SyncAnswers.ts"
import * as UndonePlay from "./UndonePlay.ts"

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

export const layer = Layer.scopedContext(
  Effect.gen(function*() {
    const game = yield* CurrentGame
    const election = yield* Complete.Election
    const links = yield* PeerLinks
    const queues = yield* MessageQueues
    const notices = yield* PubSub.sliding<Stream.Stream.Success<ReplicaService["notices"]>>(noticesMax)
    const nowMs = yield* Monotonic.reader
    let framesFenced = 0

    const notify = yield* queued("host change notices", noticesMax)
    const interregna = new Interregna((change) =>
      notify(
        Effect.delay(
          Effect.suspend(() => notices.offer({ _tag: "host-changed", change: checked(change) })),
          noticeDelayMs
        )
      ), yield* idleUntil(nowMs))
    const reached = new Reached()
    const folded: Following.Dependencies["restored"] = (state, reign) => {
      const mayRest = state.stranded !== undefined || (game.lifetime !== undefined && !hasPlayers(state))
      interregna.folded(state.room, reign, state.clock, nowMs(), mayRest)
      reached.look(rooms)
    }
    const [undone, dev, inspector] = [yield* UndonePlay.make(notices), yield* DevHooks, yield* Inspector]
    const { applier } = (yield* Supervision.ofNode).supervisor
    const folding: Folding = new Folding(
      game,
      guard(game.Input),
      {
        folded: (state, reign, event) => {
          dev?.applied(state, event)
          stored.folded(state, event)
          folded(state, reign)
        },
        shown: (state) => {
          stored.shown(state.room)
          screens.publish(state)
        },
        lost: (room, lost, shown) => {
          interregna.parted(room)
          undone.shown(shown, lost, rooms.get(room)!.state.seed)
        },
        ended: yield* RoomEnds.make(notices)
      },
      applier,
      (state) => mayRun(rules, state)
    )
    const [{ rooms }, rules] = [folding, rulesOf(game)]
    const deploying = yield* Deploying.make(rooms)
    const lossesTold = (): number => folding.counters.lossesTold + undone.counters.storedLosses
    const checked = yield* HostChanges.checking(lossesTold)
    const screens = new ShownRooms((room) => rooms.get(room)?.shown)
    const stored = yield* ReplicaJournal.make(folding, undone, deploying.deploy)
    const desyncs = yield* Desyncs.make(rooms)
    const fenced = () => void framesFenced++
    const follow = Following.make({
      game,
      election,
      links,
      folding,
      stored,
      desyncs,
      deploying,
      restored: folded,
      fenced: (message, sent) => {
        fenced()
        inspector?.fenced(message, sent)
      }
    })
    const [codec, sleeps] = [logsCodec(game.Input).hash, (yield* SleepHooks) !== null]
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
        interregna.reigned(ref(reign), cause)
        return answers.accepted(reign)
      })
    )
    yield* election.weigh(() => ({
      ...weigh(rooms.ids().map((room) => rooms.get(room)!.state)),
      ...stored.precedence(),
      heldEpoch: () => Math.max(0, ...rooms.heads().map(({ reign }) => reign.epoch))
    }))

    const replica: ReplicaService = {
      rooms: Effect.sync(() => rooms.ids().flatMap((room) => folding.runnable(room) ?? [])),
      state: (room) => Effect.sync(() => folding.runnable(room)),
      now: (room) => folding.runnable(room),
      update: deploying.status,
      track: () => trackerOf(rooms),
      shown: (room) => screens.stream(room),
      follow: (room, listener) => screens.follow(room, listener),
      notices: Stream.fromPubSub(notices),
      trouble: () => desyncs.trouble() ?? stored.trouble(),
      reigns: Effect.sync(() => interregna.statuses),
      counters: Effect.sync(() => ({ framesFenced, ...folding.counters, lossesTold: lossesTold() }))
    }
    const ordering: RoomOrderingService = {
      store: rooms,
      deploying,
      append: (room, drafts, reign, states) => folding.append(room, drafts, reign, states),
      folded: (room, event, reign) => {
        const { state } = rooms.get(room)!
        stored.folded(state, event)
        folded(state, reign)
      },
      ...Struct.pick(stored, "adopt", "blocking", "conclude", "forgot", "restart", "show"),
      evict: (room) => folding.evict(room),
      lastTickAt: () => interregna.lastTickAt,
      reached: (cuts) => reached.wait(rooms, cuts)
    }
    return Context.make(Replica, replica).pipe(Context.add(RoomOrdering, ordering))
  })
)
