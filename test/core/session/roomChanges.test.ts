import { FastCheck as fc } from "effect"
import { assert, it } from "vitest"
import { apply, between } from "../../../src/core/client/session/RoomChanges.ts"

const room = fc.record(
  {
    room: fc.constantFrom(..."abcdefgh"),
    players: fc.nat(1),
    seatsMax: fc.constant(4),
    clock: fc.constant(0),
    stage: fc.constantFrom("lobby", "lobby", "playing"),
    options: fc.constant(null),
    isSuspended: fc.constant(true)
  },
  { requiredKeys: ["room", "players", "seatsMax", "clock", "stage", "options"] }
)
const list = fc.uniqueArray(room, { selector: (one) => one.room })

it("turns any room list into any other, in order", () =>
  fc.assert(
    fc.property(list, list, (before, after) => assert.deepEqual(apply(before, between(before, after)), after)),
    { seed: 1, numRuns: 2_000 }
  ))

it("refuses changes that do not fit the list", () => {
  const before = fc.sample(room, { seed: 1, numRuns: 2 })
  for (const parts of [[[1, 2]], [{ at: 2, players: 1 }], [[0, 2], [0, 2]]]) assert.isNull(apply(before, parts))
})
