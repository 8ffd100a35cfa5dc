/**
 * Puts the host's unused rooms to sleep. A room first rests, which means that it gets no ticks. Once its file is stored,
 * it leaves the memory and the journal. The main room only rests, because a sync and quick match rely on it.
 */
import { Effect } from "effect"
import { hasPlayers } from "../../../core/host/sequencer/Lifecycle.ts"
import { maySleep, restMs } from "../../../core/host/sequencer/Sleep.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { markOf, wasPlayed } from "../../../core/storage/sleep/Marks.ts"
import { sleepersMax } from "../../../core/storage/sleep/SleeperIndex.ts"
import { mainRoom, type RoomId } from "../../../protocol/Ids.ts"
import type { Hosting } from "../ticking/Hosting.ts"
import type { Copying } from "./Copying.ts"
import { evict, type Parts } from "./Parts.ts"
import * as SleeperFile from "./SleeperFile.ts"

const writesAtOnce = 16
const retryAfterMs = 2_000
const warnEveryMs = 60_000

export type Resting = ReturnType<typeof make>

export const make = (parts: Parts, copying: Copying) => {
  const { context, isStored, run, staysAwake, stored } = parts
  const { game, nowMs, store, wallMs } = context
  const { index, outranks } = stored
  /** When each awake room last had a client. A new host first waits to hear of spectators. */
  const usedAtMs = new WeakMap<Hosting, Map<RoomId, number>>()
  const usesOf = (hosting: Hosting): Map<RoomId, number> =>
    usedAtMs.get(hosting) ?? usedAtMs.set(hosting, new Map()).get(hosting)!
  const writing = new Set<RoomId>()
  /** States that no file can hold. */
  const unfit = new WeakSet<RoomState>()
  let warnedAtMs = -Infinity

  const warn = (room: RoomId, reason: string): Effect.Effect<void> => {
    if (nowMs() - warnedAtMs < warnEveryMs) return Effect.void
    warnedAtMs = nowMs()
    return Effect.annotateLogs(Effect.logWarning("a room cannot sleep, and stays in memory"), { room, reason })
  }

  const write = (state: RoomState): void => {
    const { room } = state
    if (writing.has(room) || writing.size >= writesAtOnce || unfit.has(state)) return
    if (index.live >= sleepersMax && index.get(room)?.listing == null) {
      if (nowMs() - warnedAtMs >= warnEveryMs) run(warn(room, `${sleepersMax} rooms are asleep, which is the limit`))
      return
    }
    const file = SleeperFile.ofState(game, state, wallMs())
    if (file === null) {
      unfit.add(state)
      return void run(warn(room, "its state is too large or is not plain data"))
    }
    writing.add(room)
    run(
      stored.keep(file).pipe(
        Effect.catchAll(({ detail }) => Effect.zipRight(warn(room, detail), Effect.sleep(retryAfterMs))),
        Effect.map(() => writing.delete(room))
      )
    )
  }

  /** A node without a disk joins in only where other nodes have put rooms to sleep. */
  const isAllowed = (hosting: Hosting): boolean =>
    staysAwake !== true && (isStored || index.live > 0) && copying.isShared(hosting)

  return {
    /** A client needs the room. With `atMs`, it last did then. */
    used: (hosting: Hosting, room: RoomId, atMs: number = nowMs()): void => void usesOf(hosting).set(room, atMs),

    rests: (hosting: Hosting, state: RoomState): boolean => {
      const { room } = state
      const uses = usesOf(hosting)
      // A room with players may not be visited again until they have left.
      uses.set(room, hasPlayers(state) ? Infinity : Math.min(uses.get(room) ?? Infinity, nowMs()))
      if (nowMs() - uses.get(room)! < restMs || !maySleep(game, state, wallMs()) || !isAllowed(hosting)) return false
      if (room === mainRoom) return true
      // A follower counts as a holder of all rooms once it has acknowledged those that are awake.
      if (!wasPlayed(state) || hosting.followers.holders([room]).length < hosting.followers.size) return false
      const latest = index.get(room)
      if (latest === undefined || outranks(markOf(game.version, state), latest)) write(state)
      else {
        evict(parts, room)
        copying.changed(room)
      }
      return true
    },

    /** Forgets the rooms that are no longer awake. */
    tidy: (hosting: Hosting): void => {
      const uses = usesOf(hosting)
      if (uses.size <= store.ids().length) return
      for (const room of uses.keys()) if (store.get(room) === undefined) uses.delete(room)
    }
  }
}
