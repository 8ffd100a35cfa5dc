import { assert, describe, it } from "vitest"
import { including, keptMax, type KeptSeat, offered, without } from "../../../src/core/client/session/KeptSeats.ts"
import type { RoomId, SeatId, SeatToken } from "../../../src/protocol/Ids.ts"
import type { RoomView } from "../../../src/protocol/View.ts"

const kept = (n: number, name = `player ${n}`, room = "main"): KeptSeat => ({
  token: String(n).repeat(32).slice(0, 32) as SeatToken,
  profile: { name, color: "#abcdef" },
  room: room as RoomId,
  seat: n as SeatId
})

const view = (seats: { readonly [seat: number]: readonly [name: string, away: boolean] }) =>
  ({
    room: "main",
    seats: Object.fromEntries(
      Object.entries(seats).map(([seat, [name, away]]) => [seat, { profile: { name, color: "#123456" }, away }])
    )
  }) as unknown as RoomView

describe("the seats that a browser remembers", () => {
  it("are offered while their room still reserves them", () => {
    const all = [kept(1), kept(2), kept(3), kept(4), kept(5, "player 5", "garden")]
    const shown = view({
      1: ["player 1", true],
      2: ["player 2", false],
      3: ["somebody else", true],
      5: ["player 5", true]
    })
    assert.deepStrictEqual(offered(all, shown), [kept(1)])
  })

  it("are unique per token, newest first, and limited in number", () => {
    const many = Array.from({ length: keptMax + 2 }, (_, n) => kept(n + 1)).reduce(
      including,
      [] as ReadonlyArray<KeptSeat>
    )
    assert.deepStrictEqual(many.map(({ seat }) => Number(seat)), [10, 9, 8, 7, 6, 5, 4, 3])
    const moved = { ...kept(5), seat: 12 as SeatId }
    assert.deepStrictEqual(including([kept(6), kept(5)], moved), [moved, kept(6)])
    assert.deepStrictEqual(without([kept(6), kept(5)], kept(6).token), [kept(5)])
  })
})
