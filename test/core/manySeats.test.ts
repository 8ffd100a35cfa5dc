import { Schema } from "effect"
import { assert, it } from "vitest"
import * as Match from "../../src/core/room/Match.ts"
import { indexOfSeat } from "../../src/core/room/Seats.ts"
import { game, seatsMax } from "../../src/entries/games.ts"
import { seatsMax as storable } from "../../src/protocol/Event.ts"
import type { SeatId } from "../../src/protocol/Ids.ts"
import { Match as MatchRecord } from "../../src/protocol/Match.ts"
import { fc } from "../setup/chance.ts"

const all = Array.from({ length: storable }, (_, at) => at + 1 as SeatId)

it("a room has no more seats than can be stored", () => {
  const limitOf = (max: number) =>
    seatsMax(game({ State: Schema.Struct({}), setup: () => ({}), players: { max } }), null)
  assert.deepEqual([100, 1_000].map(limitOf), [100, storable])
})

it("every seat of a full room can play in a match, and hold its latest input", () => {
  const match = [...all.toReversed(), ...all].reduce(Match.hold, { ...Match.opened, players: all })
  assert.deepEqual(match.held, all.map((seat, at) => [seat, storable + at] as const))
  assert.isTrue(Schema.is(MatchRecord)(match))
})

it("a seat is found in any order", () =>
  fc.assert(fc.property(fc.shuffledSubarray(all.slice(0, 9)), (seats) => {
    const records = seats.map((seat) => ({ seat }))
    for (const seat of all.slice(0, 10)) assert.equal(indexOfSeat(records, seat), seats.indexOf(seat))
  })))
