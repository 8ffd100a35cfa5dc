/** Logs mistakes in a game's state before they split a cluster, and the reason why a snapshot was refused. */
import { Effect } from "effect"
import { findNotPlain } from "../../core/data/Plain.ts"
import { hash } from "../../core/data/StateHash.ts"
import { developmentOf } from "../../core/host/faults/Development.ts"
import type { RoomState } from "../../core/room/Room.ts"
import type { AnyGame } from "../../games/Game.ts"
import { againstLimit, contentCheck, sizeOf, snapshotBytesMax } from "../../games/StateProblems.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import * as Monotonic from "../../services/node/Monotonic.ts"

/**
 * How much state one call checks on average. Rooms take turns, and a large room uses up several turns, so the cost
 * depends on neither the number of rooms nor their size.
 */
const bytesPerCall = 32 * 1024
/** The cost charged for a small room, and for an invalid one, which cannot be measured. */
const roomBytesMin = 16 * 1024
/** The share of the size limit at which a warning is logged. */
const nearShare = 0.75

type Finding = readonly [kind: "invalid" | "too-large" | "large" | "mutated", message: string]

interface Hashed {
  readonly state: RoomState
  readonly hash: number
}

const sizeFinding = (room: RoomId, bytes: number): Finding | null =>
  bytes > snapshotBytesMax
    ? [
      "too-large",
      `The state of room "${room}" is too large: it is ${againstLimit(bytes)}. `
      + "No other node can join or take over this room until it is smaller."
    ]
    : bytes > snapshotBytesMax * nearShare
    ? [
      "large",
      `The state of room "${room}" is getting large: it is ${againstLimit(bytes)}. `
      + "Above the limit, no other node can join or take over this room."
    ]
    : null

/**
 * Returns a check for a host to call once a second with its rooms. Each kind of mistake is logged once per room.
 * `hasSizeLimit` is false if snapshots are sent in pieces.
 */
export const make = (game: AnyGame, hasSizeLimit: boolean) => {
  const problemOf = contentCheck(game)
  let logged = new Map<RoomId, Set<Finding[0]>>()
  let budgetBytes = 0
  let turn = 0
  /** The states of the last call. They are immutable, so their hashes must still be the same at the next. */
  const hashed: Array<Hashed> = []

  const once = ({ clock, room }: RoomState, finding: Finding | null): Effect.Effect<void> => {
    const kinds = logged.get(room) ?? new Set()
    if (finding === null || kinds.has(finding[0])) return Effect.void
    logged.set(room, kinds.add(finding[0]))
    const log = finding[0] === "large" ? Effect.logWarning : Effect.logError
    return Effect.annotateLogs(log(finding[1]), { game: game.name, room, tick: clock })
  }

  const recheck = (checked: Hashed): Effect.Effect<void> => {
    const { state } = checked
    // The schema says nothing here, because a dev node may have a new one by now.
    if (findNotPlain(state.game) === null && hash(state.game) === checked.hash) return Effect.void
    return once(state, [
      "mutated",
      `The rules mutated the state of room "${state.room}" in place, so clients may miss changes. `
      + "Run the game with \"hostless play\" or \"hostless simulate\" to find the line."
    ])
  }

  const check = (state: RoomState): Effect.Effect<void> => {
    const problem = problemOf(state.game)
    const bytes = problem === null ? sizeOf(state) : 0
    budgetBytes -= Math.max(bytes, roomBytesMin)
    if (problem !== null) {
      return once(state, [
        "invalid",
        `In room "${state.room}", ${problem}. Other nodes may be unable to join or take over. Fix the rules or the schema.`
      ])
    }
    hashed.push({ state, hash: hash(state.game) })
    return once(state, hasSizeLimit ? sizeFinding(state.room, bytes) : null)
  }

  return (rooms: ReadonlyArray<RoomState>): Effect.Effect<void> =>
    Effect.suspend(() => {
      if (developmentOf(game)?.status() === "switching") return Effect.void
      budgetBytes = Math.min(budgetBytes + bytesPerCall, bytesPerCall)
      if (budgetBytes <= 0) return Effect.void
      if (logged.size > 0) {
        logged = new Map(rooms.flatMap(({ room }) => logged.has(room) ? [[room, logged.get(room)!]] : []))
      }
      const logs = hashed.splice(0).map(recheck)
      for (let left = rooms.length; left > 0; left--) {
        logs.push(check(rooms[turn++ % rooms.length]!))
        if (budgetBytes <= 0) break
      }
      return Effect.all(logs, { discard: true })
    })
}

/** A refused snapshot is sent again and again, so the reason is logged only this often. */
const refusalEveryMs = 60_000

/** Returns a function that logs why the game's `State` schema refuses a snapshot. */
export const refusals = (game: AnyGame) => {
  const problemOf = contentCheck(game)
  let loggedAtMs = -Infinity
  return ({ game: state, room }: RoomState): Effect.Effect<void> =>
    Effect.clockWith((clock) => {
      const nowMs = Monotonic.nowMs(clock)
      const problem = nowMs - loggedAtMs < refusalEveryMs ? null : problemOf(state)
      if (problem === null) return Effect.void
      loggedAtMs = nowMs
      return Effect.annotateLogs(
        Effect.logError(`Refused a snapshot of room "${room}", because ${problem}. Fix the rules or the schema.`),
        { game: game.name, room }
      )
    })
}
