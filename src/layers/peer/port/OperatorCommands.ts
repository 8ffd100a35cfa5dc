/** A node's answers to the steps of an operator's commands. */
import { Effect } from "effect"
import { isRelated, originOf } from "../../../core/host/RulesId.ts"
import { describeDiscarded, isUnused } from "../../../core/replication/updates/Namesakes.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { digest } from "../../../core/room/SeatTokens.ts"
import { sleepersMax } from "../../../core/storage/sleep/SleeperIndex.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { restoring, resultOf } from "../../../games/Restore.ts"
import type { Operation, Outcome, OutcomeOf, Restored, Stop, StoredRoom } from "../../../protocol/Operation.ts"
import { type Failed, failed } from "../../../protocol/PortMessage.ts"
import { stopHere } from "../../hosting/faults/Stopping.ts"
import { freshSecret } from "../../hosting/Seeds.ts"
import type { Disk } from "../journal/Disk.ts"
import * as Owner from "../journal/Owner.ts"
import { storageOf } from "../journal/Storage.ts"
import { namesIn } from "../sleeping/Directory.ts"
import * as SleeperFile from "../sleeping/SleeperFile.ts"
import type { Hosting } from "../ticking/Hosting.ts"
import type { DeletionExchange } from "./DeletionExchange.ts"
import { diskFailure, isReady, type Parts, unreadable, until, untilSafe } from "./Parts.ts"
import * as StoredFiles from "./StoredFiles.ts"

const discardedInLogs = (game: AnyGame, disk: Disk) =>
  Effect.map(
    StoredFiles.inLogs(game, disk, ({ kind }) => kind === "replaced"),
    ({ rooms }) => rooms.flatMap((one) => "detail" in one ? [] : one)
  )

const discardedInSleep = Effect.fnUntraced(function*(game: AnyGame, disk: Disk) {
  const names = (yield* namesIn(disk)).filter((name) => name.endsWith(".room.undone"))
  const files = yield* Effect.forEach(
    names,
    (name) => Effect.map(disk.read(name), (bytes) => SleeperFile.open(game, bytes))
  )
  return files.flatMap((file) => typeof file === "string" || file.state === null ? [] : file.state)
})

/**
 * Finds the histories on this node's disk that have lost to another one: in replaced logs, and in copies of sleeping
 * rooms. The result is indexed by key. A replaced log also holds rooms that have continued.
 */
const findDiscarded = ({ context, deletions, stored }: Parts): Effect.Effect<ReadonlyMap<string, RoomState>, Failed> =>
  Effect.gen(function*() {
    const { game, journal, store } = context
    const disk = storageOf(journal)?.disk
    const continues = ({ room, seed }: RoomState): boolean =>
      store.head(room)?.seed === seed || store.get(room)?.state.seed === seed || stored?.index.get(room)?.seed === seed
    const states = [
      ...disk === undefined ? [] : (yield* discardedInLogs(game, disk)).filter((state) => !continues(state)),
      ...stored === null ? [] : yield* discardedInSleep(game, stored.rest)
    ].filter((state) => !state.ended && !isUnused(state) && !deletions.set.has(state))
    return new Map(states.map((state) => [digest(`${state.room} ${state.seed} ${state.seq}`).slice(0, 12), state]))
  }).pipe(Effect.mapError(diskFailure))

const sleepersPerPage = 256

const countIn = Effect.fnUntraced(function*(disk: Disk | undefined, suffix: string) {
  return disk === undefined ? 0 : (yield* disk.list).filter(({ name }) => name.endsWith(suffix)).length
})

/** The matches of unrelated versions on this node's disk. The first page has those in logs, and the others sleeping ones. */
const findSetAside = Effect.fnUntraced(function*({ context, deletions, stored }: Parts, after: string | null) {
  const { game, journal, rules } = context
  const disk = storageOf(journal)?.disk
  const owner = disk === undefined ? null : yield* Owner.read(disk)
  const logged = disk === undefined || owner === null
    ? { rooms: [], ends: [] }
    : yield* StoredFiles.inLogs(game, disk, ({ id, kind }) => kind === "aside" && Owner.tagsOf(owner).includes(id))
  const isSetAside = (one: StoredRoom): boolean =>
    "detail" in one || !(one.ended || isUnused(one) || isRelated(rules, originOf(one)!) || deletions.set.has(one))
  const page = (rooms: ReadonlyArray<StoredRoom>, next: string | null): OutcomeOf<"set-aside"> => (
    { _tag: "set-aside", rooms: rooms.filter(isSetAside), next }
  )
  if (after === null || stored === null) {
    const leftOut = { replays: yield* countIn(disk, ".room"), expired: yield* countIn(stored?.rest, ".expired") }
    return { ...page(logged.rooms, stored === null ? null : ""), leftOut }
  }

  const names = (yield* namesIn(stored.rest)).filter((name) => {
    const version = SleeperFile.parseName(name)?.version ?? game.version
    return name > after && (version < rules.oldest || version > game.version)
  }).sort().slice(0, sleepersPerPage)
  const heads = [...logged.rooms, ...logged.ends].flatMap((one) => "detail" in one ? [] : one)
  // A room's file stays while the room is awake.
  const isLatest = (one: StoredRoom): boolean =>
    "detail" in one || !heads.some(({ room, seed, seq }) => room === one.room && seed === one.seed && seq > one.seq)
  const sleeping = yield* Effect.forEach(names, (name) => StoredFiles.asleep(game, stored.rest, name))
  return page(sleeping.flat().filter(isLatest), names.length < sleepersPerPage ? null : names.at(-1)!)
}, Effect.mapError(diskFailure))

const restoreWithinMs = 6_000

const spaceOf = ({ context: { game, roomsMax }, stored }: Parts): OutcomeOf<"space"> => (
  { _tag: "space", rooms: game.lifetime === undefined || stored === null ? roomsMax : sleepersMax }
)

/** Call it with the lock held. Returns false if it has to be called again. */
const attemptRestore = Effect.fnUntraced(
  function*(parts: Parts, hosting: Hosting, saved: RoomState): Effect.fn.Return<Restored | false> {
    const { context, deletions, ordering, stored, syncing } = parts
    const { game, rules, store } = context
    const { room, seed } = saved
    if (!(yield* isReady(parts, hosting))) return false
    const state = store.get(room)?.state
    const sleeper = stored?.index.get(room)
    const head = store.head(room)
    if (state?.ended === true) return false
    const live = state ?? (sleeper?.ended === true ? undefined : sleeper)
    if (live?.seed === seed) return "present"
    if (deletions.set.has(saved) || sleeper?.seed === seed || (head?.ended && head.seed === seed)) return "ended"
    if (state !== undefined && isUnused(state)) {
      return yield* Effect.as(ordering.order(hosting, room, [{ _tag: "ended" }]), false as const)
    }
    if (live !== undefined || unreadable(parts, room) !== null) return "taken"
    // Rooms that can sleep free their slots within seconds.
    if (!context.hasSlot("due")) return false
    const lastSeq = Math.max(head?.seq ?? 0, sleeper?.seq ?? 0)
    const change = restoring(game, saved, lastSeq, {
      rules,
      atMs: Math.round(context.wallMs()),
      newSecret: freshSecret
    })
    if (change._tag === "aside") return resultOf(change)
    // Like after an update, players need time to find their seats.
    context.deploying.deploy.changedAtMs = context.nowMs()
    yield* syncing.enter(hosting, change)
    return store.get(room)?.state.seed === seed && resultOf(change)
  }
)

/** The host's side of `hostless restore`. It logs a room's backup as one entry, like a change of rules. */
const restore = Effect.fnUntraced(
  function*(parts: Parts, hosting: Hosting, saved: RoomState): Effect.fn.Return<OutcomeOf<"restore">, Failed> {
    const { alone, context } = parts
    const { room } = saved
    const late = failed("unavailable", `The host has no space in its memory for room "${room}", or cannot store it.`)
    const result = yield* until(
      parts,
      hosting,
      alone(Effect.uninterruptible(attemptRestore(parts, hosting, saved))),
      late,
      restoreWithinMs
    )
    const state = context.store.get(room)?.state
    if (state?.seed === saved.seed) {
      const isStored = Effect.sync(() => context.journal.keptUpTo(room) >= state.seq)
      yield* context.isOpaque(room) ? until(parts, hosting, isStored, late) : untilSafe(parts, hosting, state)
    }
    return { _tag: "restore", result }
  }
)

type Answered = Effect.Effect<Outcome, Failed>
type Local = Extract<Operation, { readonly _tag: "discarded" | "history" | "set-aside" }>

/** Whether the node that is asked answers from its own disk. */
export const isLocal = (operation: Operation): operation is Local =>
  operation._tag === "discarded" || operation._tag === "history" || operation._tag === "set-aside"

export const locally = (parts: Parts, operation: Local): Answered =>
  operation._tag === "set-aside" ?
    findSetAside(parts, operation.after) :
    Effect.map(findDiscarded(parts), (all): Outcome =>
      operation._tag === "history"
        ? { _tag: "history", state: all.get(operation.key) ?? null }
        : {
          _tag: "discarded",
          histories: Array.from(all, ([key, state]) => describeDiscarded(key, state)),
          next: null
        })

/** The peers stop too, or the next host would play on. */
const stopAll = (
  { calls, context }: Parts,
  deletionExchange: DeletionExchange,
  hosting: Hosting,
  stop: Stop
): Answered => {
  const theirs = deletionExchange.peers(hosting).map((peer) =>
    calls.call(peer, hosting.reign, { _tag: "own-stop", stop })
  )
  return Effect.map(
    Effect.all([stopHere(context.ruleRunner, stop), ...theirs], { concurrency: "unbounded" }),
    (all): Outcome => ({ _tag: "stop", isStopped: !all.includes(false) })
  )
}

export const asHost = (
  parts: Parts,
  deletionExchange: DeletionExchange,
  hosting: Hosting,
  operation: Exclude<Operation, { readonly _tag: "replays" }>
): Answered =>
  isLocal(operation)
    ? locally(parts, operation)
    : operation._tag === "space"
    ? Effect.succeed(spaceOf(parts))
    : operation._tag === "restore"
    ? restore(parts, hosting, operation.state)
    : stopAll(parts, deletionExchange, hosting, operation)
