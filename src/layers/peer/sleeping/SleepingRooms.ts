/**
 * Adds sleeping rooms to the layers of a ticking game. Every node stores every sleeping room, as it holds every room that
 * is awake. A room's log is then the newer of its file and its copy in memory.
 */
import { Array as Arr, Context, Effect, Layer, Schedule, type Scope, Stream } from "effect"
import * as Expiry from "../../../core/host/Expiry.ts"
import { checkEveryMs } from "../../../core/host/Expiry.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { markOf, wasPlayed } from "../../../core/storage/sleep/Marks.ts"
import { type Head, roomsMax } from "../../../protocol/Event.ts"
import { mainRoom, type RoomId } from "../../../protocol/Ids.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { equals, ref } from "../../../protocol/Reign.ts"
import { bucketCount, type Mark, SleepMessage } from "../../../protocol/Sleeper.ts"
import { SeatError } from "../../../services/clients/GameClient.ts"
import { Election, type ElectionService } from "../../../services/Election.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { Replica, type ReplicaService } from "../../../services/host/Replica.ts"
import { FailureDetector } from "../../../services/network/FailureDetector.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { background, every, runner, supervised } from "../../../services/node/Supervisor.ts"
import { Journal, type JournalService } from "../../../services/storage/Journal.ts"
import { Sleeping } from "../../../services/storage/Sleeping.ts"
import { retry } from "../../network/queues/Retry.ts"
import type { Hooks } from "../ticking/HostContext.ts"
import { SleepHooks } from "../ticking/SleepHooks.ts"
import * as ArchiveFiles from "./ArchiveFiles.ts"
import { Calls } from "./Calls.ts"
import * as Copying from "./Copying.ts"
import * as CopyRequests from "./Copying.ts"
import { CopyProgress } from "./CopyProgress.ts"
import { saveEveryMs } from "./IndexFiles.ts"
import * as KnownPeers from "./KnownPeers.ts"
import type { Parts } from "./Parts.ts"
import { reopened, type Rules } from "./Reopening.ts"
import * as Resting from "./Resting.ts"
import * as RetiredFiles from "./RetiredFiles.ts"
import { isDisplaced } from "./Scanning.ts"
import { SleepDisk } from "./SleepDisk.ts"
import * as SleeperFile from "./SleeperFile.ts"
import type { SleepStore } from "./SleepStore.ts"
import * as Waking from "./Waking.ts"

const retryEveryMs = 2_000

/**
 * Keeps a node's journal and its sleeping rooms consistent: at start-up, and when a room ends. `mayBeStale`: other
 * nodes may have continued the restored rooms, and there is no quorum to wait for them. Those rooms then sleep as they
 * are, because any event of a new epoch would make them the newer copies.
 */
const reconcileJournal = Effect.fnUntraced(
  function*(stored: SleepStore, mayBeStale: boolean, onEnd: (room: RoomId) => void) {
    const [game, journal, clock] = yield* Effect.all([CurrentGame, Journal, Effect.clock])
    const run = yield* runner("ends of sleeping rooms")
    const { index, outranks, unexpired } = stored

    const end = (mark: Mark): void => {
      const file = stored.end(mark)
      if (file === null) return
      run(retry(stored.keep(file), Schedule.spaced(retryEveryMs)))
      onEnd(mark.room)
    }
    /** For an end whose state this node does not have. */
    const ended = ({ reign, room, seed, seq, why }: Head): void => {
      const last = index.get(room)
      if (last === undefined || last.seed !== seed) return
      const { isSuccessor, openedAtMs, version } = last
      end({ room, reign, seq, seed, ...(why && { why }), version, openedAtMs, isSuccessor })
    }

    /** Stores the room's previous state if it has begun to expire. */
    const track = (state: RoomState): void => {
      const isExpiring = Expiry.isExpiring(game, state)
      if (!isExpiring && !state.ended) return void unexpired.set(state.room, state)
      const before = unexpired.get(state.room)
      unexpired.delete(state.room)
      if (!isExpiring || before?.seed !== state.seed) return
      const copy = Expiry.copyOf(
        game,
        markOf(game.version, before).version,
        before,
        Expiry.latestMs(state, clock.unsafeCurrentTimeMillis())
      )
      if (copy !== null) run(retry(stored.keepExpired(copy), Schedule.spaced(retryEveryMs)))
    }

    journal.found.ends.forEach(ended)
    const rooms: Array<RoomState> = []
    for (const state of journal.found.rooms) {
      const file = mayBeStale && wasPlayed(state) && SleeperFile.ofState(game, state, clock.unsafeCurrentTimeMillis())
      if (file) yield* Effect.ignore(stored.keep(file))
      const latest = index.get(state.room)
      const mark = markOf(game.version, state)
      if (latest === undefined || outranks(mark, latest)) {
        rooms.push(state)
        continue
      }
      const loser = wasPlayed(state) && isDisplaced(mark, latest) && SleeperFile.ofState(game, state, latest.savedAtMs)
      if (loser) run(retry(RetiredFiles.keepLoser(stored.rest, loser), Schedule.spaced(retryEveryMs)))
      journal.release(state.room)
    }
    rooms.forEach(track)

    const replicas: JournalService = {
      ...journal,
      found: {
        ...journal.found,
        rooms,
        isWhole: journal.found.isWhole && stored.isWhole,
        // A name that this version has used is no longer reserved.
        reserved: [...stored.reserved, ...journal.found.reserved ?? []].filter(({ room }) => !index.entry(room))
      },
      append: (state, event) => {
        track(state)
        journal.append(state, event)
        if (state.ended && wasPlayed(state)) end(markOf(game.version, state))
      },
      conclude: (head) => {
        unexpired.delete(head.room)
        journal.conclude(head)
        ended(head)
      }
    }
    return { ended, journal: replicas }
  }
)

const verifyAfterMs = 10_000
const verifyEveryMs = 100
const repairEveryMs = 2_000

const saveIndex = Effect.fnUntraced(function*({ saveIndex }: SleepStore) {
  for (let reported = "";; yield* Effect.sleep(saveEveryMs)) {
    const result = yield* Effect.either(saveIndex)
    if (result._tag === "Right" || result.left.detail === reported) continue
    reported = result.left.detail
    yield* Effect.annotateLogs(Effect.logWarning("cannot save the index of sleeping rooms"), { reason: reported })
  }
})

/** Slowly reads the files that start-up has skipped, so that damage is found while other copies still exist. */
const verify = Effect.fnUntraced(function*({ index, isVerified, read }: SleepStore) {
  for (let bucket = 0; bucket < bucketCount; bucket++) {
    for (const { room } of index.entriesIn(bucket).filter((entry) => !isVerified(entry))) {
      yield* Effect.catchAll(
        Effect.delay(read(room), verifyEveryMs),
        ({ detail }) => Effect.annotateLogs(Effect.logWarning("cannot read a sleeping room"), { room, reason: detail })
      )
    }
  }
})

/** Returns a function that checks whether any read has found damage since its last call. */
const newDamage = ({ index: { damaged } }: SleepStore): () => boolean => {
  let known = new Set(damaged)
  return () => {
    const isNew = [...damaged].some((room) => !known.has(room))
    known = new Set(damaged)
    return isNew
  }
}

/** Starts the background work on a node's sleeping rooms. */
const startUpkeep = Effect.fnUntraced(function*(stored: SleepStore, isStored: boolean, repair: Effect.Effect<void>) {
  yield* supervised("removal of ended rooms", Effect.repeat(Effect.ignore(stored.tidy), Schedule.spaced(checkEveryMs)))
  if (!isStored) return
  yield* supervised("repair of sleeping rooms", every(repairEveryMs, Effect.when(repair, newDamage(stored))))
  yield* supervised("index of sleeping rooms", saveIndex(stored))
  yield* background("check of sleeping rooms", Effect.delay(verify(stored), verifyAfterMs))
})

/** A room that can be opened is awake by then, so its file is rarely read twice. */
const refusalCheckEveryMs = 500

/** The rooms that this node's clients watch. A host cannot tell from a room's log that it has spectators. */
class Watchers {
  private readonly counts = new Map<RoomId, number>()
  /** Called when a room gets its first watcher. */
  added: (room: RoomId) => void = () => {}

  /** Set once the game server has started. */
  rules: Rules | null = null

  constructor(private readonly stored: SleepStore) {}

  get rooms(): ReadonlyArray<RoomId> {
    return [...this.counts.keys()]
  }

  /** The replica as clients use it. */
  replica(replica: ReplicaService): ReplicaService {
    const { update } = replica
    return {
      ...replica,
      shown: (room) => Stream.unwrapScoped(Effect.as(this.watch(room), replica.shown(room))),
      follow: (room, listener) => Effect.zipRight(this.watch(room), replica.follow(room, listener)),
      barred: (room) =>
        Effect.gen(this, function*() {
          for (let wasRefused = false; replica.now(room) === null;) {
            yield* Effect.sleep(refusalCheckEveryMs)
            const error = replica.now(room) === null && update().hasRules
              ? yield* this.refusalOf(room)
              : null
            // Another node may be about to supply what this one cannot open.
            if (error !== null && wasRefused) return error
            wasRefused = error !== null
          }
          return yield* Effect.never
        })
    }
  }

  /** Every node has the room's file, and gets the same result from it as the host. */
  private refusalOf(room: RoomId): Effect.Effect<SeatError | null> {
    return Effect.map(Effect.orElseSucceed(this.stored.read(room), () => null), (file) => {
      const state = this.stored.gapIn(room)
        ?? (file?.state == null || this.rules === null ? null : reopened(this.rules, file.sleeper.version, file.state))
      if (state === null || !("detail" in state)) return null
      return new SeatError({ reason: state.reason, explanation: state.notice })
    })
  }

  private watch(room: RoomId): Effect.Effect<unknown, never, Scope.Scope> {
    const change = (by: number): number => {
      const count = (this.counts.get(room) ?? 0) + by
      if (count === 0) this.counts.delete(room)
      else this.counts.set(room, count)
      return count
    }
    return Effect.acquireRelease(
      Effect.sync(() => change(1) === 1 && this.added(room)),
      () => Effect.sync(() => change(-1))
    )
  }
}

const announceEveryMs = 1_000
const decode = bodyReader(SleepMessage)

const hooksOf = Effect.fnUntraced(
  function*(
    parts: Parts,
    copying: Copying.Copying,
    watchers: Watchers,
    election: ElectionService,
    progress: CopyProgress
  ) {
    const { calls, context, known, run, stored } = parts
    const resting = Resting.make(parts, copying)
    const waking = Waking.make(parts, copying, resting)
    const answer = CopyRequests.makeRequestHandler(parts, election, progress)

    const watched = (rooms: ReadonlyArray<RoomId>): void => {
      const hosting = context.hosting
      if (hosting?.running === true) { for (const room of rooms) waking.want(hosting, room) }
    }
    const announce = (rooms: ReadonlyArray<RoomId>): Effect.Effect<unknown> => {
      const { reign, role } = election.now()
      if (role === "host") watched(rooms)
      if (role !== "peer" || reign === null) return Effect.void
      if (equals(context.store.get(mainRoom)?.state.reign ?? null, reign)) known.followed()
      const send = (rooms: ReadonlyArray<RoomId>) => calls.send(reign.host, ref(reign), { _tag: "watched", rooms })
      return Effect.forEach(Arr.chunksOf(rooms, roomsMax), send)
    }
    const repair = Effect.suspend(() => {
      const { reign, role } = election.now()
      if (role !== "peer" || reign === null) return Effect.sync(copying.compareAgain)
      return Effect.asVoid(calls.send(reign.host, ref(reign), { _tag: "watched", rooms: [], hasDamage: true }))
    })
    yield* startUpkeep(stored, parts.isStored, repair)
    watchers.rules = context
    watchers.added = (room) => void run(Effect.suspend(() => announce([room])))
    yield* supervised(
      "watched rooms",
      every(
        announceEveryMs,
        Effect.suspend(() =>
          Effect.zipRight(progress.look(context.store.get(mainRoom)?.state.seq ?? 0), announce(watchers.rooms))
        )
      )
    )

    return {
      admits: (hosting, peer, answer) => {
        // A follower shows a room only after its next event.
        resting.used(hosting, mainRoom)
        return copying.admits(hosting, peer, answer)
      },
      highestVersion: () => stored.index.highestVersion,
      owes: copying.owes,
      isBehind: copying.isBehind,
      gone: copying.gone,
      prepare: waking.prepare,
      rests: resting.rests,
      ticked: (hosting) => {
        resting.tidy(hosting)
        waking.wakeDue(hosting)
      },
      outranks: (state) => {
        const latest = stored.index.get(state.room)
        return latest !== undefined && stored.outranks(latest, markOf(context.game.version, state))
      },
      received: (from, { body, reign }) => {
        const message = decode(body)
        if (message === null) return context.links.reject(from, "invalid message about sleeping rooms")
        if (message._tag === "request") answer(from, reign, message.id, message.request)
        else if (message._tag === "reply") calls.pending.replied(from, message.id, message.reply)
        else if (message.hasDamage === true) copying.compareAgain()
        else watched(message.rooms)
        return Effect.void
      }
    } satisfies Hooks as Hooks
  }
)

/** The journal that the replica uses, and the replica that clients use. */
export class Decorated extends Context.Tag("hostless/SleepingRooms/Decorated")<Decorated, {
  readonly journal: Journal["Type"]
  readonly replica: (replica: ReplicaService) => ReplicaService
}>() {}

const make = Effect.gen(function*() {
  const [options, game, election] = yield* Effect.all([SleepDisk, CurrentGame, Election])
  const none = Context.make(Decorated, { journal: yield* Journal, replica: (replica) => replica })
  if (options === null) return none.pipe(Context.add(Sleeping, null), Context.add(SleepHooks, null))
  const { disk, stored, ...rest } = options
  const known = yield* KnownPeers.make(disk, stored.strays)
  const watchers = new Watchers(stored)
  let copying: Copying.Copying | null = null
  const mayBeStale = known.areAwaited() && game.lifetime !== undefined && rest.staysAwake !== true
  const { ended, journal } = yield* reconcileJournal(stored, mayBeStale, (room) => copying?.changed(room))
  const [clock, detector] = yield* Effect.all([Effect.clock, FailureDetector])
  const archive = ArchiveFiles.make(stored)
  const progress = new CopyProgress(() => Monotonic.nowMs(clock))
  yield* detector.excuseStall(() => progress.isMoving)

  return Context.make(Decorated, { journal, replica: (replica) => watchers.replica(replica) }).pipe(
    Context.add(Sleeping, {
      archive,
      copying: () => progress.status,
      has: (room) => stored.index.get(room)?.listing != null || stored.gapIn(room) !== null,
      highestVersion: () => stored.index.highestVersion,
      all: () => stored.index.all()
    }),
    Context.add(SleepHooks, (host) =>
      Effect.flatMap(runner("sleeping rooms"), (fork) => {
        const run: Parts["run"] = (task) => fork(task, { immediate: false })
        const parts: Parts = { ...host, ...rest, archive, stored, known, run, calls: new Calls(host.context.links) }
        copying = Copying.make(parts, ended)
        return hooksOf(parts, copying, watchers, election, progress)
      }))
  )
})

/** Provides `Sleeping`, and what the game server and the two layers below need. */
export const layer = Layer.scopedContext(make)

/** Provide it to the replica alone. */
export const journal = Layer.effect(Journal, Effect.map(Decorated, (decorated) => decorated.journal))

/** Provide it to the game client alone. */
export const replica = Layer.effect(Replica, Effect.zipWith(Decorated, Replica, ({ replica }, own) => replica(own)))
