/**
 * Adds sleeping rooms to the layers of a ticking game. Every node stores every sleeping room, as it holds every room that
 * is awake. A room's log is then the newer of its file and its copy in memory.
 */
import { Array as Arr, Context, Effect, Layer } from "effect"
import { markOf } from "../../core/storage/sleep/Marks.ts"
import { roomsMax } from "../../protocol/Event.ts"
import { mainRoom, type RoomId } from "../../protocol/Ids.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import { equals, ref } from "../../protocol/Reign.ts"
import { SleepMessage } from "../../protocol/Sleeper.ts"
import { Election, type ElectionService } from "../../services/Election.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { Replica, type ReplicaService } from "../../services/host/Replica.ts"
import * as Complete from "../../services/node/Complete.ts"
import * as Monotonic from "../../services/node/Monotonic.ts"
import { every, organ, runner } from "../../services/node/Organs.ts"
import { Journal } from "../../services/storage/Journal.ts"
import { Sleeping } from "../../services/storage/Sleeping.ts"
import type { Hooks } from "../ticking/HostContext.ts"
import { SleepHooks } from "../ticking/SleepHooks.ts"
import * as ArchiveFiles from "./ArchiveFiles.ts"
import { Calls } from "./Calls.ts"
import * as Copying from "./Copying.ts"
import { CopyProgress } from "./CopyProgress.ts"
import * as CopyRequests from "./CopyRequests.ts"
import * as Journaling from "./Journaling.ts"
import * as KnownPeers from "./KnownPeers.ts"
import type { Parts } from "./Parts.ts"
import * as Resting from "./Resting.ts"
import { SleepDisk } from "./SleepDisk.ts"
import * as Upkeep from "./Upkeep.ts"
import * as Waking from "./Waking.ts"
import { Watchers } from "./Watchers.ts"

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
    const answer = CopyRequests.make(parts, election, progress)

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
    yield* Upkeep.start(stored, parts.isStored, repair)
    watchers.rules = context
    watchers.added = (room) => void run(Effect.suspend(() => announce([room])))
    yield* organ(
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
  const { ended, journal } = yield* Journaling.make(stored, mayBeStale, (room) => copying?.changed(room))
  const [clock, detector] = yield* Effect.all([Effect.clock, Complete.FailureDetector])
  const [archive, progress] = [
    ArchiveFiles.make(stored),
    new CopyProgress(() => Monotonic.nowMs(clock))
  ]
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
        return hooksOf(parts, copying = Copying.make(parts, ended), watchers, election, progress)
      }))
  )
})

/** Provides `Sleeping`, and what the game server and the two layers below need. */
export const layer = Layer.scopedContext(make)

/** Provide it to the replica alone. */
export const journal = Layer.effect(Journal, Effect.map(Decorated, (decorated) => decorated.journal))

/** Provide it to the game client alone. */
export const replica = Layer.effect(Replica, Effect.zipWith(Decorated, Replica, ({ replica }, own) => replica(own)))
