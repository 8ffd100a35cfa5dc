import { Either, Schema } from "effect"
import { deepStrictEqual } from "node:assert"
import { assert, describe, it } from "vitest"
import * as StateHash from "../../../src/core/data/StateHash.ts"
import { fly, speedAfter } from "../../../src/showcase/games/pong/Ball.ts"
import {
  approachTo,
  awayShareMin,
  boardOf,
  depthTo,
  faceDepth,
  guardsOf,
  rangeOf,
  reach,
  velocityFrom
} from "../../../src/showcase/games/pong/Board.ts"
import { pongPlay } from "../../../src/showcase/games/pong/Rules.ts"
import { PongState } from "../../../src/showcase/games/pong/Schemas.ts"
import { fc } from "../../setup/chance.ts"
import { slow } from "../../setup/slow.ts"
import { soaked } from "../../setup/soak.ts"
import {
  begun,
  guardedSides,
  input,
  mirror,
  moments,
  play,
  playBots,
  scripts,
  seatCount,
  seatOf,
  speedOf,
  transpose
} from "./pongScenes.ts"

const decode = Schema.decodeUnknownEither(PongState)
const fits = (state: PongState): boolean => Either.isRight(decode(state))

describe("Pong", () => {
  describe("is deterministic", () => {
    it("the same seed and inputs give the same states, even when serialised mid-game", async () => {
      await fc.assert(fc.property(fc.integer(), seatCount, scripts, scripts, (seed, seats, first, second) => {
        const hashes: Array<number> = []
        const note = (state: PongState) => void hashes.push(StateHash.hash(state))
        play(play(begun(seed, seats), first, note), second, note)
        const again = hashes.splice(0)
        const middle = play(begun(seed, seats), first, note)
        const overWire: PongState = JSON.parse(JSON.stringify(middle))
        deepStrictEqual(overWire, middle)
        play(Schema.decodeUnknownSync(PongState)(overWire), second, note)
        deepStrictEqual(hashes, again)
      }))
    })

    it("a different seed gives a different match", () => {
      const serves = new Set(Array.from({ length: 100 }, (_, seed) => JSON.stringify(begun(seed, 4).random)))
      assert.strictEqual(serves.size, 100)
    })

    it("plays identically in every release (otherwise increase `version`)", () => {
      const ends = ([2, 3, 4] as const).map((seats) => {
        const { state, ticks } = playBots(begun(2024, seats), 40_000, 3, 7)
        return [StateHash.hash(state), ticks]
      })
      deepStrictEqual(ends, [[3906496418, 6319], [583716731, 5160], [1753810401, 5032]])
    })
  })

  it("never mutates a state", async () => {
    const freeze = <A>(value: A): A => {
      if (typeof value === "object" && value !== null && !Object.isFrozen(value)) {
        Object.freeze(value)
        Object.values(value).forEach(freeze)
      }
      return value
    }
    await fc.assert(
      fc.property(fc.integer(), seatCount, scripts, (seed, seats, script) => {
        play(freeze(begun(seed, seats)), script, (state) => void freeze(state))
      }),
      { numRuns: 30 }
    )
  })

  it("keeps its rules under random play", async () => {
    await fc.assert(
      fc.property(fc.integer(), seatCount, scripts, (seed, seats, script) => {
        play(begun(seed, seats, 3), script, (state, before, ticked) => {
          assert.isTrue(fits(state), JSON.stringify(state))
          const gained = Object.keys(state.scores).filter((seat) => state.scores[seat] !== (before.scores[seat] ?? 0))
          assert.isAtMost(gained.length, 1)
          for (const seat of gained) {
            assert.strictEqual(state.scores[seat], before.scores[seat]! + 1)
            assert.isNotNull(ticked, "scored without a tick")
            assert.notStrictEqual(state.goal, before.goal)
            assert.strictEqual(state.goal!.by, Number(seat))
            assert.notStrictEqual(state.goal!.on, Number(seat))
          }
          // The ball is served again only after a goal, or when its target side is no longer guarded.
          if (state.serves !== before.serves) assert.notStrictEqual(state.goal, before.goal)
          if (before.phase === "over") assert.isTrue(state.phase === "over" && state.winner === before.winner)
          if (state.phase === "over" && before.phase !== "over") {
            const most = state.scores[state.winner!]
            assert.isTrue(most === state.points || Object.keys(state.paddles).length === 1)
          }
          for (const seat of Object.keys(state.paddles)) {
            const was = before.paddles[seat]
            if (was === undefined) continue
            assert.strictEqual(state.paddles[seat]!.side, was.side)
            assert.isAtMost(Math.abs(state.paddles[seat]!.at - was.at), 5)
          }
        })
      }),
      { numRuns: soaked(15, 100) }
    )
  })

  describe("the ball", () => {
    slow(it)(
      "keeps its rally speed, stays on the board, moves every tick and leaves paddles at 55 % of that speed or more",
      async () => {
        let hits = 0
        await fc.assert(
          fc.property(moments, (moment) => {
            let state = moment
            for (let tick = 0; tick < 300; tick++) {
              const before = state
              state = pongPlay.step(before, [])
              if (state.phase !== "playing") return
              assert.approximately(speedOf(state.ball), speedAfter(state.rally), 1e-9)
              assert.isTrue(speedOf(state.ball) >= 6 - 1e-9 && speedOf(state.ball) <= 15 + 1e-9)
              assert.isTrue(fits(state), JSON.stringify(state))
              assert.notDeepEqual([state.ball.x, state.ball.y], [before.ball.x, before.ball.y])
              if (state.rally === before.rally + 1) {
                hits++
                const away = -approachTo(state.paddles[state.touched[0]!]!.side, state.ball)
                assert.isAtLeast(away, speedOf(state.ball) * awayShareMin - 1e-9)
              }
            }
          }),
          { seed: 11 }
        )
        assert.isAbove(hits, 20)
        assert.isAbove(awayShareMin, 0.55)
      }
    )

    it("reaches a guarded side in bounded time, whichever players have left", async () => {
      let left = 0
      await fc.assert(
        fc.property(moments, fc.nat(), fc.double({ min: -1, max: 1, noNaN: true }), (moment, which, slope) => {
          // It is hit by a player who then leaves.
          const sides = guardedSides(moment)
          const side = sides[which % sides.length]!
          const away = speedOf(moment.ball) / Math.sqrt(1 + slope * slope)
          const ball = { ...moment.ball, ...velocityFrom(side, away, away * slope * slope * slope) }
          let state = pongPlay.leave({ ...moment, ball }, guardsOf(moment.paddles)[side]!.seat)
          if (state.phase !== "playing") return
          left++
          assert.approximately(speedOf(state.ball), speedOf(ball), 1e-9)
          // Enough to cross the square board twice at 55 % of the serve speed, or at the speed left by the change above.
          for (let tick = 0; tick < (2 * 600) / (speedOf(ball) * awayShareMin); tick++) {
            const before = state
            state = pongPlay.step(state, [])
            if (state.rally !== before.rally || state.serves !== before.serves || state.phase !== "playing") return
          }
          assert.fail(`neither hit nor let in: ${JSON.stringify(state)}`)
        })
      )
      assert.isAbove(left, 10)
    })

    it("never passes through a paddle, at any speed or angle", async () => {
      const counted = { met: 0, passed: 0 }
      await fc.assert(
        fc.property(
          seatCount,
          fc.nat(),
          fc.double({ min: 0, max: 15, noNaN: true }),
          fc.double({ min: 0, max: 1, noNaN: true }),
          fc.double({ min: -0.49, max: 0.49, noNaN: true }),
          fc.double({ min: -60, max: 60, noNaN: true }),
          (seats, which, before, place, turn, off) => {
            const board = boardOf(seats)
            const full = begun(1, seats)
            const side = guardedSides(full)[which % seats]!
            const seat = Object.keys(full.paddles).find((each) => full.paddles[each]!.side === side)!
            const [least, most] = rangeOf(side, board, guardsOf(full.paddles))
            const at = least + place * (most - least)
            const towards = velocityFrom(side, -15 * Math.cos(turn * Math.PI), 15 * Math.sin(turn * Math.PI))
            // At top speed, with a given distance to the paddle's face and a given offset from its middle.
            const across = side === "left" || side === "right"
            const [vn, vt] = across ? [Math.abs(towards.vx), towards.vy] : [Math.abs(towards.vy), towards.vx]
            // At the very end of a tick, rounding decides whether the hit falls in this tick or the next.
            if (vn - before < 1e-6) return
            const crossing = at + off
            const length = across ? board.height : board.width
            const from = crossing - (vt * before) / vn
            if (Math.min(crossing, from) < 46 || Math.max(crossing, from) > length - 46) return
            const depth = faceDepth + before
            const normal = side === "left" || side === "top" ? depth : (across ? board.width : board.height) - depth
            const ball = { ...(across ? { x: normal, y: from } : { x: from, y: normal }), ...towards }
            const paddles = { ...full.paddles, [seat]: { ...full.paddles[seat]!, at } }
            const { ball: after, hits } = fly(ball, board, guardsOf(paddles), 99)
            if (Math.abs(Math.abs(off) - reach) < 1e-6) return
            const meets = Math.abs(off) < reach
            counted[meets ? "met" : "passed"]++
            deepStrictEqual(hits.filter((each) => each === Number(seat)).length, meets ? 1 : 0)
            assert.strictEqual(approachTo(side, after) < 0, meets)
          }
        ),
        { numRuns: 3000, seed: 11 }
      )
      assert.isTrue(counted.met > 500 && counted.passed > 100, JSON.stringify(counted))
    })

    it("is never hit from behind, or by the end of a paddle", async () => {
      const share = fc.double({ min: 0, max: 1, noNaN: true })
      await fc.assert(
        fc.property(moments, fc.nat(), share, share, (moment, which, back, place) => {
          const board = boardOf(moment.seats)
          const all = guardedSides(moment)
          const side = all[which % all.length]!
          const { seat } = guardsOf(moment.paddles)[side]!
          const across = side === "left" || side === "right"
          const depth = 5 + back * (faceDepth - 5.001)
          const [least, most] = rangeOf(side, board, guardsOf(moment.paddles))
          const at = least + place * (most - least)
          const [width, height] = across ? [board.width, board.height] : [board.height, board.width]
          const normal = side === "left" || side === "top" ? depth : width - depth
          const beside = Math.max(5, Math.min(height - 5, at + (back - 0.5) * 80))
          const paddles = { ...moment.paddles, [seat]: { side, at, move: 0 as const } }
          let state: PongState = {
            ...moment,
            paddles,
            ball: { ...moment.ball, ...(across ? { x: normal, y: beside } : { x: beside, y: normal }) }
          }
          for (let tick = 0; tick < 20; tick++) {
            if (state.phase !== "playing" || depthTo(side, board, state.ball) >= faceDepth - 1e-6) return
            const { ball, hits } = fly(state.ball, board, guardsOf(paddles), state.rally)
            assert.isFalse(hits.includes(seat))
            if (approachTo(side, state.ball) > 0 && hits.length === 0) assert.isAtLeast(approachTo(side, ball), 0)
            state = pongPlay.step(state, [])
          }
        }),
        { numRuns: 2000 }
      )
    })
  })

  it("behaves symmetrically for left and right, and for both axes on the square board", async () => {
    const close = (a: PongState, b: PongState): void => {
      deepStrictEqual(
        [a.scores, a.phase, a.rally, a.goal?.on, a.goal?.by],
        [b.scores, b.phase, b.rally, b.goal?.on, b.goal?.by]
      )
      for (const seat of Object.keys(a.paddles)) {
        assert.approximately(a.paddles[seat]!.at, b.paddles[seat]!.at, 1e-9)
        deepStrictEqual(
          [a.paddles[seat]!.side, a.paddles[seat]!.move],
          [b.paddles[seat]!.side, b.paddles[seat]!.move]
        )
      }
      if (a.phase !== "playing") return
      for (const key of ["x", "y", "vx", "vy"] as const) assert.approximately(a.ball[key], b.ball[key], 1e-6)
    }
    await fc.assert(
      fc.property(moments, (moment) => {
        close(mirror(pongPlay.step(mirror(moment), [])), pongPlay.step(moment, []))
        if (moment.seats !== 2) close(transpose(pongPlay.step(transpose(moment), [])), pongPlay.step(moment, []))
      }),
      { numRuns: 2000 }
    )
  })

  it("is predicted exactly while others keep their inputs, except for goals", async () => {
    const predicted = { whole: 0, goals: 0 }
    await fc.assert(
      fc.property(moments, fc.nat(), fc.array(fc.constantFrom(-1, 0, 1), { maxLength: 3 }), (moment, which, moves) => {
        const seats = Object.keys(moment.paddles)
        const seat = Number(seats[which % seats.length])
        let state = moment
        for (let tick = 0; tick < 60; tick++) {
          const own = tick === 10 ? moves.map((move) => ({ move: move as -1 | 0 | 1 })) : []
          const view = JSON.parse(JSON.stringify(pongPlay.view(state)))
          const guess = pongPlay.predict(view, seatOf(seat), own)
          const before = state
          state = pongPlay.step(state, own.map(({ move }) => input(seat, move)))
          deepStrictEqual(guess.paddles, state.paddles)
          if (state.goal === before.goal) {
            deepStrictEqual(guess, pongPlay.view(state))
            predicted.whole++
          } else {
            deepStrictEqual([guess.scores, guess.phase], [before.scores, "playing"])
            // It waits at the edge until a view confirms the outcome.
            deepStrictEqual(pongPlay.predict(guess, seatOf(seat), []).ball, guess.ball)
            predicted.goals++
            return
          }
        }
      })
    )
    assert.isTrue(predicted.whole > 1000 && predicted.goals > 5, JSON.stringify(predicted))
  })

  it("is not predicted for spectators", () => {
    const view = pongPlay.view(begun(1, 2))
    assert.strictEqual(pongPlay.predict(view, seatOf(9), [{ move: 1 }]), view)
  })
})
