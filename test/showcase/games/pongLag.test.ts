/** Pong's lag compensation. */
import { Effect, Schema } from "effect"
import { assert, describe, it } from "vitest"
import { gameShape } from "../../../src/core/data/Shape.ts"
import { Pong } from "../../../src/entries/games.ts"
import { game } from "../../../src/games/form/Game.ts"
import * as RoomSet from "../../../src/programs/rules/RoomSet.ts"
import type { SeatId } from "../../../src/protocol/Ids.ts"
import { pongPlay } from "../../../src/showcase/games/pong/Rules.ts"
import { PongState } from "../../../src/showcase/games/pong/Schemas.ts"
import { formerRulesOf } from "../../../src/upgrade/FormerRules.ts"

const [left, right] = [1, 2] as [SeatId, SeatId]
const isState = Schema.is(PongState)

type Moves = ReadonlyArray<readonly [tick: number, move: -1 | 0 | 1]>

/** Plays a ball that reaches the left paddle's face at height `y` in tick 20, with moves that arrive `lateTicks` late. */
const rally = (options: object, y: number, speed: number, moves: Moves, lateTicks: number): PongState => {
  const profile = { name: "Ada", color: "#123456" }
  const ready = pongPlay.join(pongPlay.join(pongPlay.initial(1, options), left, profile), right, profile)
  let state: PongState = {
    ...ready,
    phase: "playing",
    serveIn: 0,
    ball: { x: 45 + 19.5 * speed, y, vx: -speed, vy: 0 }
  }
  for (let tick = 1; tick <= 45; tick++) {
    const inputs = moves.filter(([at]) => at + lateTicks === tick).map(([, move]) => ({ seat: left, input: { move } }))
    state = pongPlay.step(state, inputs)
    assert.isTrue(isState(state))
  }
  return state
}

const isHit = (state: PongState): boolean => state.goal === null && state.touched.includes(left)

describe("Pong with lagMs", () => {
  it("counts every hit that a player saw whose moves arrive up to 100 ms late", () => {
    let saved = 0
    for (const speed of [6, 15]) {
      for (const y of [150, 160, 250, 270]) {
        for (const start of [10, 14, 19]) {
          for (
            const moves of [[[start, 1]], [[start - 8, 1], [start, 0]], [[start - 8, 1], [start, -1]]] as Array<Moves>
          ) {
            if (!isHit(rally({}, y, speed, moves, 0))) continue
            for (const late of [2, 6]) {
              assert.isTrue(
                isHit(rally({ lagMs: 100 }, y, speed, moves, late)),
                JSON.stringify({ speed, y, moves, late })
              )
              if (!isHit(rally({}, y, speed, moves, late))) saved++
            }
          }
        }
      }
    }
    assert.isAbove(saved, 5)
  })

  it("gives the point if the paddle was not steered in time", () => {
    for (const moves of [[], [[27, 1]], [[1, -1]]] as Array<Moves>) {
      assert.deepStrictEqual(rally({ lagMs: 100 }, 250, 15, moves, 0).scores, { [left]: 0, [right]: 1 })
    }
  })

  it("does not help a paddle that has long been sweeping towards the ball", () => {
    assert.isFalse(isHit(rally({ lagMs: 100 }, 350, 15, [[1, 1]], 0)))
  })

  it("leaves the states of other rooms, and all views, as they were", () => {
    assert.notProperty(rally({}, 250, 6, [[19, 1]], 3), "late")
    assert.notProperty(pongPlay.view(rally({ lagMs: 100 }, 250, 6, [], 0)), "late")
    assert.strictEqual(gameShape(formerRulesOf(Pong, 1)!), 4_174_796_312, "Stored logs name this shape.")
    assert.throws(() => pongPlay.initial(1, { lagMs: 251 }), /lagMs/)
  })

  it("can be set in any letter case, and is named when an option is refused", () => {
    assert.strictEqual(Effect.runSync(RoomSet.check(Pong, { lagms: 100 }))!["lagMs"], 100)
    assert.include(
      Effect.runSync(Effect.flip(RoomSet.check(Pong, { lagMs: 999 }))).detail,
      "It also takes lagMs, seatsMax."
    )
    assert.throws(() => game({ ...Pong.definition, internetDefaults: { lagMs: 999 } } as never), /internetDefaults/)
  })
})
