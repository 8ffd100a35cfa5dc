/** Bots play for absent players. */
import { Schema } from "effect"
import { afterEach, assert, it } from "vitest"
import { LiveRoom } from "../../src/core/host/LiveRoom.ts"
import { Substitutes } from "../../src/core/host/sequencer/Substitutes.ts"
import { withOwnState } from "../../src/core/room/context/OwnState.ts"
import { apply, type RoomState } from "../../src/core/room/Room.ts"
import { raceOf } from "../layers/node/mesh/race.ts"
import { reignOf } from "./logs.ts"

const real = Math.random
afterEach(() => {
  Math.random = real
})

/** A bot whose input is a random number. */
const game = raceOf({ goal: 10, absence: "bot" }, { Input: Schema.Number, bot: ({ random }) => ({ input: random() }) })
const opened = apply(game, null, { _tag: "opened", seq: 1, room: "main", seed: 1 } as never, reignOf(1)) as RoomState

const stateOf = (seed: number, clock: number): RoomState =>
  ({
    room: "main",
    seed,
    clock,
    match: { stage: "playing", substituted: [1, 2] },
    game: withOwnState(opened.game, { ticks: 0, pushes: {} })
  }) as unknown as RoomState

const played = (seed: number, clock = 100) => {
  const room = new LiveRoom(stateOf(seed, clock))
  const substitutes = new Substitutes(game as never)
  return [0, 1, 2].map((tick) =>
    substitutes.tick(Object.assign(room, { state: stateOf(seed, clock + tick) }), []).flatMap((draft) =>
      draft._tag === "tick" ? draft.inputs : []
    ).map(
      ([, , input]) => input
    )
  )
}

it("bots draw randomness only from the room, so the same room gives the same inputs", () => {
  Math.random = () => assert.fail("Math.random was asked")
  assert.deepStrictEqual(played(7), played(7))
  assert.notDeepEqual(played(7), played(8))
  assert.notDeepEqual(played(7, 100), played(7, 200))
  const all = played(7).flat()
  assert.strictEqual(new Set(all).size, all.length)
})
