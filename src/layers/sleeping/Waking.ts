/** Wakes sleeping rooms at the host: for a client, or because their time has come. */
import { Effect } from "effect"
import { compareHeads, type RoomState } from "../../core/Room.ts"
import * as Lifecycle from "../../core/sequencer/Lifecycle.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { InputMessage } from "../../protocol/Input.ts"
import { compare } from "../../protocol/Reign.ts"
import type { Sleeper } from "../../protocol/Sleeper.ts"
import type { Hosting } from "../ticking/Hosting.ts"
import type { Copying } from "./Copying.ts"
import { headOf, type Parts } from "./Parts.ts"
import { reopened } from "./Reopening.ts"
import type { Resting } from "./Resting.ts"
import * as Restoring from "./Restoring.ts"
import * as SleeperFile from "./SleeperFile.ts"

const readsAtOnce = 64
/** Deadlines leave the other reads to clients. */
const dueAtOnce = 32
const retryAfterMs = 2_000

/** Returns a function that continues a room's log after its sleep. Call it with the lock held. */
const resuming = ({ context, ordering: { order }, syncing }: Parts) =>
  Effect.fnUntraced(function*(mine: Hosting, state: RoomState) {
    const { game, nowMs, rooms, sequencer, store } = context
    const { room } = state
    const now = (): RoomState | undefined => store.get(room)?.state
    if (!rooms.adopt(state, mine.reign)) return
    for (const peer of mine.followers.peers) {
      yield* syncing.onProgress(peer, { _tag: "missing", reign: mine.reign, room, head: null })
    }
    yield* syncing.continueRoom(mine, room)
    // Whatever fell due during the sleep comes before any request.
    yield* order(mine, room, sequencer.catchUp(now()!))
    if (now()?.ended === false) yield* order(mine, room, sequencer.absences.due(now()!, nowMs(), false))
    const last = now()
    if (last?.ended === false && last.closing !== true && Lifecycle.isExpired(game, last)) {
      yield* order(mine, room, [{ _tag: "ended", why: "expired" }])
    }
  })

export const make = (parts: Parts, copying: Copying, resting: Resting) => {
  const { alone, context, isSure, known, ordering, run, stored } = parts
  const { game, rooms, sequencer, store, wallMs } = context
  const { index } = stored
  const resume = resuming(parts)
  const restoring = Restoring.make(parts, copying, resume)
  const reading = new Set<RoomId>()
  /** The entries that this version cannot open. */
  const closed = new WeakSet<Sleeper>()
  const isClosed = (sleeper: Sleeper): boolean =>
    closed.has(sleeper) || rooms.blocking?.rooms.outranks(sleeper) === true

  const close = (sleeper: Sleeper, detail: string): Effect.Effect<null> => {
    closed.add(sleeper)
    return Effect.as(
      Effect.annotateLogs(Effect.logError(`${detail} It was left untouched.`), { room: sleeper.room }),
      null
    )
  }

  /** The room in this version, and its entry. A migrated room is stored first, so that no older version reopens it. */
  const load = Effect.fnUntraced(function*(mine: Hosting, room: RoomId) {
    const file = yield* stored.read(room)
    if (file === null) copying.compareAgain(mine)
    if (file?.state == null) return null
    const { sleeper } = file
    const state = reopened(game, sleeper.version, file.state)
    if ("detail" in state) return yield* close(sleeper, state.detail)
    if (sleeper.version === game.version) return { sleeper, state }
    const migrated = SleeperFile.ofState(game, state, wallMs())
    if (migrated === null) return yield* close(sleeper, `Room "${room}" is too large after its migration.`)
    yield* stored.keep(migrated)
    copying.changed(room)
    yield* Effect.annotateLogs(Effect.logInfo("room migrated"), { room, from: sleeper.version, to: game.version })
    return { sleeper: migrated.sleeper, state }
  })

  const wake = (mine: Hosting, sleeper: Sleeper, isWanted: boolean): void => {
    const { room } = sleeper
    if (reading.has(room) || reading.size >= readsAtOnce || isClosed(sleeper)) return
    if (stored.gapIn(room) !== null) return
    // A later host has stored it, so this one is about to be replaced.
    if (compare(sleeper.reign, mine.reign) > 0) return
    reading.add(room)
    const task = Effect.gen(function*() {
      const loaded = yield* load(mine, room)
      if (loaded === null) return
      yield* alone(Effect.gen(function*() {
        if (context.hosting !== mine || !mine.running || !(yield* isSure(mine))) return
        if (index.get(room) !== loaded.sleeper || store.get(room) !== undefined) return
        resting.used(mine, room, isWanted ? undefined : -Infinity)
        yield* resume(mine, loaded.state)
      }))
    })
    const retry = ({ detail }: { readonly detail: string }) =>
      Effect.annotateLogs(Effect.logWarning("cannot wake a room, retrying"), { room, reason: detail }).pipe(
        Effect.zipRight(Effect.sleep(retryAfterMs))
      )
    run(Effect.map(Effect.catchAll(task, retry), () => reading.delete(room)))
  }

  const hasSlot = (): boolean => context.hasSlot()

  /** A client needs the room. */
  const want = (mine: Hosting, room: RoomId): void => {
    if (restoring.want(mine, room)) return
    const sleeper = index.get(room)
    if (store.get(room) !== undefined) resting.used(mine, room)
    else if (sleeper !== undefined && sleeper.ended !== true && hasSlot() && !copying.isBehind(mine)) {
      wake(mine, sleeper, true)
    }
  }

  return {
    want,

    wakeDue: (mine: Hosting): void => {
      if (known.areAwaited() || copying.isBehind(mine)) return
      restoring.look(mine)
      for (const sleeper of index.due(wallMs())) {
        if (reading.size >= dueAtOnce || !context.hasSlot("due", reading.size)) return
        const untilMs = context.supervisor.retries.asleepUntilMs(sleeper.room, sleeper.listing!.wakeAtMs!)
        if (isClosed(sleeper)) index.postpone(sleeper)
        else if (untilMs > wallMs()) index.postpone(sleeper, untilMs)
        else if (store.get(sleeper.room) === undefined) wake(mine, sleeper, false)
      }
    },

    prepare: (mine: Hosting, { _tag, room }: InputMessage): Effect.Effect<boolean> => {
      if (_tag === "settle" || _tag === "quit-seat") return Effect.succeed(true)
      if (restoring.want(mine, room)) return Effect.succeed(false)
      want(mine, room)
      const [state, sleeper] = [store.get(room)?.state, index.get(room)]
      if (state !== undefined) {
        // The room may have been resting, and the request would have to be repeated.
        return Effect.map(ordering.order(mine, room, sequencer.catchUp(state)), () => store.get(room) !== undefined)
      }
      // Without a slot, the request is refused and opens nothing.
      if (!hasSlot()) return Effect.succeed(true)
      if (sleeper?.ended === true) {
        // The next room of this name continues the numbering, and so outranks the end.
        const head = store.head(room)
        if (head === undefined || compareHeads(sleeper, head) > 0) rooms.conclude(headOf(sleeper))
      }
      const isFree = sleeper?.listing == null && stored.gapIn(room) === null
      return Effect.succeed(isFree && !copying.isBehind(mine))
    }
  }
}
