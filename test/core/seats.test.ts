/** Seat assignment. */
import { assert, describe, it } from "vitest"
import type { Draft, RoomState } from "../../src/core/room/Room.ts"
import * as Seats from "../../src/core/room/Seats.ts"
import type { Event } from "../../src/protocol/Event.ts"
import type { PeerId, Seq, TokenHash } from "../../src/protocol/Ids.ts"
import { earlierSeating } from "../../src/upgrade/committed/EarlierSeating.ts"
import { foldAll, reignOf, room } from "./logs.ts"

const hashOf = (n: number) => `${n}`.repeat(64) as TokenHash
const [here, there] = [reignOf(1, 1).host, reignOf(1, 2).host]
const taker = (n: number, node: PeerId = here, color = "#111111") => ({
  tokenHash: hashOf(n),
  profile: { name: `P${n}`, color },
  node
})

/** A room with these seats taken, each in a different colour. */
const roomOf = (...seats: ReadonlyArray<number>): RoomState =>
  foldAll([
    { _tag: "opened", seq: 1 as Seq, room, seed: 1 },
    ...seats.map((n, i): Event => ({
      _tag: "seated",
      seq: (i + 2) as Seq,
      seat: n as never,
      ...taker(n, here, `#${n}${n}0000`)
    }))
  ])
const then = (state: RoomState, event: { readonly _tag: "away" | "left"; readonly seat: number }): RoomState =>
  foldAll([{ ...event, seq: state.seq + 1 } as unknown as Event], state)

describe("a player with a token", () => {
  it("gets the same seat back at its node, once; an unknown token reclaims nothing", () => {
    const state = roomOf(1, 2)
    assert.isNull(Seats.back(state, taker(3)))
    assert.deepStrictEqual(Seats.back(state, taker(2)), [])
    const moved = [{ _tag: "back", seat: 2, node: there }]
    assert.deepStrictEqual(Seats.back(state, taker(2, there)), [])
    // As in the stored logs of earlier releases.
    assert.deepStrictEqual(earlierSeating(false)({} as never, state, taker(2, there)) as unknown, moved)
    const away = then(state, { _tag: "away", seat: 2 })
    assert.deepStrictEqual(Seats.back(away, taker(2)) as unknown, [{ ...moved[0], node: here }])
  })
})

/** The outcome of a successful seat request. */
const fresh = (...given: Parameters<typeof Seats.fresh>): ReadonlyArray<Draft> => {
  const drafts = Seats.fresh(...given)
  if (typeof drafts === "string") throw new Error(drafts)
  return drafts
}

describe("a new seat", () => {
  it("has a number that was never used before", () => {
    const state = then(then(roomOf(1, 2, 3), { _tag: "left", seat: 1 }), { _tag: "left", seat: 3 })
    assert.deepInclude(fresh(state, taker(4), 8)[0], { _tag: "seated", seat: 4 as never, node: here })
  })

  it("evicts an absent player only when the room is full", () => {
    const away = then(roomOf(1, 2), { _tag: "away", seat: 1 })
    assert.deepStrictEqual(fresh(away, taker(3), 3).map(({ _tag }) => _tag), ["seated"])
    assert.deepStrictEqual(fresh(away, taker(3), 2).map(({ _tag }) => _tag), ["left", "seated"])
    assert.deepInclude(fresh(away, taker(3), 2)[0], { seat: 1 as never })
    assert.strictEqual(Seats.fresh(roomOf(1, 2), taker(3), 2), "full")
    assert.strictEqual(Seats.fresh(away, taker(3), 1), "full")
  })

  it("replaces a bot only for a person", () => {
    const bot = { ...taker(2), profile: { ...taker(2).profile, bot: true as const } }
    const full = foldAll(
      [{ _tag: "seated", seq: 3 as Seq, seat: 2 as never, ...bot }],
      roomOf(1)
    )
    assert.deepStrictEqual(fresh(full, taker(3), 2).map(({ _tag }) => _tag), ["left", "seated"])
    assert.deepInclude(fresh(full, taker(3), 2)[0], { seat: 2 as never })
    assert.strictEqual(Seats.fresh(full, { ...bot, tokenHash: hashOf(4) }, 2), "full")
    assert.deepStrictEqual(fresh(full, taker(3), 3).map(({ _tag }) => _tag), ["seated"])
  })

  it("gets a look that differs from all remaining players, but may match the evicted one", () => {
    const away = then(roomOf(1, 2), { _tag: "away", seat: 1 })
    const colorOf = (wished: string, seatsMax: number) => {
      const seated = fresh(away, taker(3, here, wished), seatsMax).at(-1)!
      return seated._tag === "seated" ? seated.profile.color : null
    }
    assert.strictEqual(colorOf("#110000", 2), "#110000")
    assert.notStrictEqual(colorOf("#110000", 3), "#110000")
    assert.notStrictEqual(colorOf("#220000", 2), "#220000")
  })
})
