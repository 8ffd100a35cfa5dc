/** Wakes sleeping rooms at the host: for a client, or because their time has come. */
import { Effect } from "effect"
import * as Expiry from "../../../core/host/Expiry.ts"
import * as Lifecycle from "../../../core/host/sequencer/Lifecycle.ts"
import { closedRooms } from "../../../core/replication/updates/Rollout.ts"
import { phaseOf } from "../../../core/room/Phase.ts"
import { renewedOnce, returnedAtMs } from "../../../core/room/Renewal.ts"
import { compareHeads, type RoomState } from "../../../core/room/Room.ts"
import type { Change } from "../../../games/Change.ts"
import type { Head } from "../../../protocol/Event.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { InputMessage } from "../../../protocol/Input.ts"
import { compare } from "../../../protocol/Reign.ts"
import type { Sleeper } from "../../../protocol/Sleeper.ts"
import { freshSeeds } from "../../hosting/Seeds.ts"
import * as Waker from "../../hosting/Waker.ts"
import type { Hosting } from "../ticking/Hosting.ts"
import type { Copying } from "./Copying.ts"
import type { Entry } from "./ExpiredFiles.ts"
import { headOf, type Parts } from "./Parts.ts"
import { reopened } from "./Reopening.ts"
import type { Resting } from "./Resting.ts"

const restoreEveryMs = 500
const restoresAtOnce = 32

/** Restores, at the host, the rooms that a wrong clock has expired. */
const makeRestoring = (
  { alone, context, isSure, ordering, run, stored }: Parts,
  copying: Copying,
  resume: (hosting: Hosting, state: RoomState) => Effect.Effect<void>
) => {
  const { game, nowMs, store, wallMs } = context
  const { expired, index } = stored
  const busy = new Set<RoomId>()
  /** The copies that a host has found no use for. */
  const dismissedBy = new WeakMap<Entry, Hosting>()
  let lookedAtMs = -Infinity

  const giveUp = (hosting: Hosting, entry: Entry, reason: string): Effect.Effect<void> => {
    dismissedBy.set(entry, hosting)
    return Effect.annotateLogs(Effect.logError(Expiry.messages.blocked), { room: entry.room, reason, file: entry.name })
  }

  /** Call it with the lock held. `asleep` is the stored room of that name, or its end. */
  const decide = Effect.fnUntraced(
    function*(hosting: Hosting, entry: Entry, state: RoomState, asleep?: RoomState | Head) {
      const { room } = entry
      const awake = store.get(room)?.state
      const last = [asleep, store.head(room)].flatMap((one) => one ?? []).sort(compareHeads).at(-1) ?? null
      const status = Expiry.nameStatus(game, entry.seed, awake ?? asleep ?? last)
      if (status === "taken") return yield* giveUp(hosting, entry, Expiry.messages.taken)
      // A room that has fallen asleep is not ending any more, and must stay open to its players.
      if (status === "obsolete" || (status === "ending" && awake === undefined)) {
        return void dismissedBy.set(entry, hosting)
      }
      if (awake !== undefined) {
        return void (yield* ordering.order(hosting, room, status === "unused" ? [{ _tag: "ended" }] : []))
      }
      if (compare((last ?? entry).reign, hosting.reign) > 0) return
      const { salt } = yield* freshSeeds(game)
      hosting.followers.forget(room)
      yield* resume(hosting, Expiry.returned(state, last, { reign: hosting.reign, salt, wallMs: wallMs() }))
      yield* Effect.annotateLogs(Effect.logWarning(Expiry.messages.returned), { room })
    }
  )

  const restore = Effect.fnUntraced(function*(hosting: Hosting, entry: Entry) {
    const { room } = entry
    const file = yield* stored.read(room)
    if (expired.find(entry) !== entry) return
    const copy = yield* expired.read(entry.name)
    if (copy === null) return void dismissedBy.set(entry, hosting)
    const found = stored.gapIn(room) ?? reopened(context, copy.version, copy.state)
    if ("detail" in found) return yield* giveUp(hosting, entry, found.detail)
    const { state } = found.change ?? found
    if (state.ended) return void dismissedBy.set(entry, hosting)
    yield* alone(Effect.gen(function*() {
      if (context.hosting !== hosting || !hosting.running || !(yield* isSure(hosting))) return
      if (index.get(room) !== file?.sleeper || expired.find(entry) !== entry) return
      yield* decide(hosting, entry, state, file?.state ?? file?.sleeper)
    }))
  })

  const start = (hosting: Hosting, entry: Entry): void => {
    const { room } = entry
    if (busy.has(room) || busy.size >= restoresAtOnce || dismissedBy.get(entry) === hosting) return
    if (copying.isBehind(hosting) || !context.hasSlot("due", busy.size)) return
    busy.add(room)
    const retry = ({ detail }: { readonly detail: string }) =>
      Effect.annotateLogs(Effect.logWarning(Expiry.messages.blocked), { room, reason: detail }).pipe(
        Effect.zipRight(Effect.sleep(retryAfterMs))
      )
    run(Effect.map(Effect.catchAll(restore(hosting, entry), retry), () => busy.delete(room)))
  }

  return {
    look: (hosting: Hosting): void => {
      if (nowMs() - lookedAtMs < restoreEveryMs) return
      lookedAtMs = nowMs()
      for (const entry of expired.early(wallMs())) start(hosting, entry)
    },
    /** A client needs the room. Returns whether it has to wait for an expired room of that name. */
    want: (hosting: Hosting, room: RoomId): boolean => {
      const entry = expired.of(room).find((one) =>
        Expiry.wasEarly(one, wallMs()) && dismissedBy.get(one) !== hosting && store.get(room)?.state.seed !== one.seed
      )
      if (entry !== undefined) start(hosting, entry)
      return entry !== undefined
    }
  }
}

const readsAtOnce = 64
/** Deadlines leave the other reads to clients. */
const dueAtOnce = 32
const checkEveryMs = 50
const retryAfterMs = 2_000

/** Returns a function that continues a room's log after its sleep. Call it with the lock held. */
const resuming = ({ context, ordering: { order }, syncing }: Parts) =>
  Effect.fnUntraced(function*(hosting: Hosting, state: RoomState, change: Change | null = null) {
    const { game, nowMs, rooms, sequencer, store } = context
    const { room } = state
    const now = (): RoomState | undefined => store.get(room)?.state
    if (change !== null) yield* syncing.enter(hosting, change)
    else if (rooms.adopt(state, hosting.reign)) {
      for (const peer of hosting.followers.peers) {
        yield* syncing.onProgress(peer, { _tag: "missing", reign: hosting.reign, room, head: null })
      }
      yield* syncing.continueRoom(hosting, room)
    }
    if (now()?.ended !== false) return
    // Whatever fell due during the sleep comes before any request.
    yield* order(hosting, room, sequencer.catchUp(now()!))
    if (now()?.ended === false) yield* order(hosting, room, sequencer.absences.due(context.room(room)!, nowMs(), false))
    const last = now()
    if (last !== undefined && phaseOf(last).isOpen && Lifecycle.isExpired(game, last)) {
      yield* order(hosting, room, [{ _tag: "ended", why: "expired" }])
    }
  })

/** Returns the function to call at each tick. */
const alarms = (
  { archive, context, known, run, stored: { index } }: Parts,
  copying: Copying,
  restore: (hosting: Hosting) => void,
  wakeAll: (hosting: Hosting, rooms: Iterable<RoomId>) => boolean
) => {
  const { nowMs, wallMs } = context
  const reported = new Set<number>()
  /** An undo covers the rooms that sleep, or a later deploy would continue their undone play. */
  const wakeUndone = (hosting: Hosting): void => {
    for (const [version, rooms] of index.newer) {
      if (context.mayContinue(version)) wakeAll(hosting, rooms)
      else if (rooms.size > 0 && !reported.has(version)) {
        reported.add(version)
        run(Effect.annotateLogs(Effect.logWarning(closedRooms(version)), { sleeping: rooms.size }))
      }
    }
  }

  const mayWake = (hosting: Hosting): boolean => !known.areAwaited() && !copying.isBehind(hosting)
  const look = Waker.make(archive, context, {
    aheadMs: 0,
    wake: (due) =>
      Effect.sync(() => context.hosting !== null && mayWake(context.hosting) && wakeAll(context.hosting, due))
  })
  let nextLookMs = -Infinity

  return (hosting: Hosting): void => {
    if (nowMs() < nextLookMs || !mayWake(hosting)) return
    restore(hosting)
    wakeUndone(hosting)
    const isDue = index.due.mayHave(wallMs())
    const nextMs = nowMs() + checkEveryMs
    nextLookMs = isDue ? Infinity : nextMs
    if (isDue) run(Effect.map(look, () => nextLookMs = nextMs))
  }
}

export const make = (parts: Parts, copying: Copying, resting: Resting) => {
  const { alone, context, isSure, ordering, run, stored } = parts
  const { rooms, sequencer, store } = context
  const { closed, index } = stored
  const resume = resuming(parts)
  const restoring = makeRestoring(parts, copying, resume)
  const reading = new Set<RoomId>()
  const isClosed = (sleeper: Sleeper): boolean =>
    closed.get(sleeper.room) === sleeper || rooms.blocking.rooms.outranks(sleeper) === true

  const close = (sleeper: Sleeper, detail: string): Effect.Effect<null> => {
    closed.set(sleeper.room, sleeper)
    return Effect.as(
      Effect.annotateLogs(
        Effect.logError(`${detail} It was left untouched, and opens once you deploy rules that can take it.`),
        { room: sleeper.room }
      ),
      null
    )
  }

  const load = Effect.fnUntraced(function*(room: RoomId) {
    const file = yield* stored.read(room)
    if (file === null) copying.compareAgain()
    if (file?.state == null) return null
    const { sleeper } = file
    if (!context.mayContinue(sleeper.version)) return null
    const sinceMs = returnedAtMs(context.journal.found.returned, sleeper.version)
    const found = reopened(context, sleeper.version, renewedOnce(context.game, file.state, sinceMs, context.wallMs()))
    if ("detail" in found) return yield* close(sleeper, found.detail)
    if (found.change !== null) yield* context.undoNotices.untilTold(found.change)
    return { sleeper, ...found }
  })

  const wake = (hosting: Hosting, sleeper: Sleeper, isWanted: boolean): void => {
    const { room } = sleeper
    if (reading.has(room) || reading.size >= readsAtOnce || isClosed(sleeper)) return
    if (stored.gapIn(room) !== null || !context.mayContinue(sleeper.version)) return
    // A later host has stored it, so this one is about to be replaced.
    if (compare(sleeper.reign, hosting.reign) > 0) return
    reading.add(room)
    const task = Effect.gen(function*() {
      const loaded = yield* load(room)
      if (loaded === null) return
      yield* alone(Effect.gen(function*() {
        if (context.hosting !== hosting || !hosting.running || !(yield* isSure(hosting))) return
        if (index.get(room) !== loaded.sleeper || store.get(room) !== undefined) return
        resting.used(hosting, room, isWanted ? undefined : -Infinity)
        yield* resume(hosting, loaded.state, loaded.change)
      }))
    })
    const retry = ({ detail }: { readonly detail: string }) =>
      Effect.annotateLogs(Effect.logWarning("cannot wake a room, retrying"), { room, reason: detail }).pipe(
        Effect.zipRight(Effect.sleep(retryAfterMs))
      )
    run(Effect.map(Effect.catchAll(task, retry), () => reading.delete(room)))
  }

  /** Starts to wake the rooms without a client. Returns false if some have to wait for a slot. */
  const wakeAll = (hosting: Hosting, due: Iterable<RoomId>): boolean => {
    for (const room of due) {
      if (reading.size >= dueAtOnce || !context.hasSlot("due", reading.size)) return false
      const sleeper = store.get(room) === undefined ? index.get(room) : undefined
      if (sleeper !== undefined) wake(hosting, sleeper, false)
    }
    return true
  }

  const hasSlot = (): boolean => context.hasSlot()

  /** A client needs the room. */
  const want = (hosting: Hosting, room: RoomId): void => {
    if (restoring.want(hosting, room)) return
    const sleeper = index.get(room)
    if (store.get(room) !== undefined) resting.used(hosting, room)
    else if (sleeper !== undefined && sleeper.ended !== true && hasSlot() && !copying.isBehind(hosting)) {
      wake(hosting, sleeper, true)
    }
  }

  return {
    want,

    wakeDue: alarms(parts, copying, restoring.look, wakeAll),

    prepare: (hosting: Hosting, { _tag, room }: InputMessage): Effect.Effect<boolean> => {
      if (_tag === "settle" || _tag === "quit-seat") return Effect.succeed(true)
      if (restoring.want(hosting, room)) return Effect.succeed(false)
      want(hosting, room)
      const state = store.get(room)?.state
      const sleeper = index.get(room)
      if (state !== undefined) {
        // The room may have been resting, and the request would have to be repeated.
        return Effect.map(ordering.order(hosting, room, sequencer.catchUp(state)), () => store.get(room) !== undefined)
      }
      // Without a slot, the request is refused and opens nothing.
      if (!hasSlot()) return Effect.succeed(true)
      if (sleeper?.ended === true) {
        // The next room of this name continues the numbering, and so outranks the end.
        const head = store.head(room)
        if (head === undefined || compareHeads(sleeper, head) > 0) rooms.conclude(headOf(sleeper))
      }
      const isFree = sleeper?.listing == null && stored.gapIn(room) === null
      return Effect.succeed(isFree && !copying.isBehind(hosting))
    }
  }
}
