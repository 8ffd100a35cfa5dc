/**
 * Shares the calls that may run at once among rooms. A call that hangs keeps its slot until it times out, so taking
 * turns is not enough: half of the slots are reserved for rooms that have no call running.
 */
import { Effect, Queue } from "effect"
import type { RoomId } from "../../../protocol/Ids.ts"

const slotsMax = 64
const unreservedMax = 32
const perRoomMax = 16

interface Demand {
  /** Each element starts the room's oldest waiting call. */
  readonly turns: Queue.Queue<void>
  waiting: number
  running: number
}

/** Runs a call once its room gets a slot. Interrupt waiting calls only all together, when the node stops. */
export type InTurn = <A, E>(room: RoomId, call: Effect.Effect<A, E>) => Effect.Effect<A, E>

/** The first of the rooms with the fewest running calls, among those that may start another. */
const nextOf = (line: Iterable<Demand>, taken: number): Demand | null => {
  if (taken >= slotsMax) return null
  let next: Demand | null = null
  for (const demand of line) {
    if (demand.running === 0) return demand
    if (taken < unreservedMax && demand.running < (next?.running ?? perRoomMax)) next = demand
  }
  return next
}

export const make = (): InTurn => {
  const rooms = new Map<RoomId, Demand>()
  /** The rooms with waiting calls. One whose call ends goes to the back. */
  const line = new Set<Demand>()
  let taken = 0

  /** A call that arrives or ends lets at most one other start. */
  const grant = (): void => {
    const next = nextOf(line, taken)
    if (next === null) return
    taken++
    next.running++
    if (--next.waiting === 0) line.delete(next)
    Queue.unsafeOffer(next.turns, undefined)
  }

  const enter = (room: RoomId, turns: Queue.Queue<void>): Demand => {
    const demand = rooms.get(room) ?? { turns, waiting: 0, running: 0 }
    demand.waiting++
    rooms.set(room, demand)
    line.add(demand)
    grant()
    return demand
  }

  const leave = (room: RoomId, demand: Demand): void => {
    taken--
    if (line.delete(demand)) line.add(demand)
    if (--demand.running + demand.waiting === 0) rooms.delete(room)
    grant()
  }

  return Effect.fnUntraced(function*(room, call) {
    const demand = enter(room, rooms.get(room)?.turns ?? (yield* Queue.unbounded<void>()))
    yield* Queue.take(demand.turns)
    return yield* Effect.ensuring(call, Effect.sync(() => leave(room, demand)))
  })
}
