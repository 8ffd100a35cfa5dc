import { Effect } from "effect"
import { assert, it } from "vitest"
import type { RoomState } from "../../../src/core/room/Room.ts"
import { SeatMonitor } from "../../../src/layers/clients/SeatsHeld.ts"
import { room } from "../../core/logs.ts"

const record = { seat: 1, tokenHash: "a", node: "here", awaySince: null, lastInput: 0 }
const first = { lineage: [], ended: false, seats: [record] }

/** How often a seat is checked in two rounds after a change, once its room has settled. */
const looksAfter = (change: object | null, isSettled = true, more = (_: SeatMonitor): void => {}) => {
  let state: object | null = first
  let looks = 0
  const monitor = new SeatMonitor(() => state as RoomState | null)
  const look = () => {
    looks++
    return Effect.void
  }
  monitor.add(room, { look, isSettled: () => isSettled })
  Effect.runSync(monitor.look)
  looks = 0
  state = change && { ...first, ...change }
  more(monitor)
  Effect.runSync(Effect.repeatN(monitor.look, 1))
  return looks
}

it("skips a room in which only inputs are applied", () =>
  assert.equal(looksAfter({ seats: [{ ...record, lastInput: 1 }] }), 0))

it.each([
  { lineage: [] },
  { seats: [] },
  ...[{ seat: 2 }, { node: "there" }, { awaySince: 3 }, { current: {} }, { tokenHash: "b" }].map((change) => ({
    seats: [{ ...record, ...change }]
  }))
])("checks a seat after %j", (change) => assert.equal(looksAfter(change), 1))

it("keeps checking a seat that is not settled, or whose room is gone", () =>
  assert.deepEqual([looksAfter({}, false), looksAfter({ ended: true }), looksAfter(null)], [2, 2, 2]))

it("checks a seat that has sent a request", () => assert.equal(looksAfter({}, true, (one) => one.unsettle(room)), 1))
