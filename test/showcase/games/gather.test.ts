import { Either, Schema } from "effect"
import { deepStrictEqual } from "node:assert"
import { assert, describe, it } from "vitest"
import * as Random from "../../../src/core/data/Random.ts"
import { type GatherInput, gatherRules } from "../../../src/entries/games.ts"
import { gatherPlay } from "../../../src/showcase/games/gather/Rules.ts"
import { GatherState } from "../../../src/showcase/games/gather/Schemas.ts"
import { fc } from "../../setup/chance.ts"
import {
  beforeWin,
  dash,
  distance,
  input,
  joined,
  line,
  overlap,
  profile,
  scene,
  scoresOf,
  seatOf,
  steps
} from "./gatherScenes.ts"

describe("Gather", () => {
  describe("moving", () => {
    it("runs 150 px/s in any direction, held until changed", () => {
      const start = scene({ 1: { x: 300, y: 200 } }, [])
      for (const dx of [-1, 0, 1] as const) {
        for (const dy of [-1, 0, 1] as const) {
          const end = steps(start, 60, [input(1, dx, dy)]).players[1]!
          const expected = dx === 0 && dy === 0 ? 0 : 150
          assert.closeTo(distance(end, start.players[1]!), expected, 0.05)
          assert.strictEqual(Math.sign(Math.round(end.x - 300)), dx)
          assert.strictEqual(Math.sign(Math.round(end.y - 200)), dy)
        }
      }
    })

    it("stays in the field: 0 to 580 by 0 to 380", () => {
      const start = scene({ 1: { x: 300, y: 200 } }, [{ x: 200, y: 0 }, { x: 230, y: 0 }, { x: 260, y: 0 }])
      const at = (dx: GatherInput["dx"], dy: GatherInput["dy"]) => {
        const { x, y } = steps(start, 200, [input(1, dx, dy)]).players[1]!
        return [x, y]
      }
      deepStrictEqual(at(-1, 0), [0, 200])
      deepStrictEqual(at(1, 1), [580, 380])
      deepStrictEqual(at(-1, -1), [0, 0])
    })

    it("uses a seat's last input in a tick, and ignores unknown seats", () => {
      const start = scene({ 1: { x: 300, y: 200 } }, [])
      const moved = gatherPlay.step(start, [input(1, 1, 0), input(1, 0, -1), input(9, 1, 1)])
      deepStrictEqual(moved.players, { 1: { x: 300, y: 197.5, dx: 0, dy: -1 } })
    })

    it("returns the same state when nobody moves", () => {
      const start = joined(3, 1, 2)
      assert.strictEqual(gatherPlay.step(start, []), start)
      assert.strictEqual(gatherPlay.step(start, [input(1, 0, 0)]), start)
    })
  })

  describe("spawning", () => {
    it("spreads 16 players, the same way each time", () => {
      const seats = Array.from({ length: 16 }, (_, index) => index + 1)
      const { players } = joined(1, ...seats)
      deepStrictEqual(joined(2, ...seats).players, players)
      for (const a of seats) {
        for (const b of seats) if (a < b) assert.isAtLeast(distance(players[a]!, players[b]!), 100)
      }
      assert.isAtLeast(distance(players[1]!, players[2]!), 400)
      assert.isTrue(Either.isRight(Schema.decodeUnknownEither(GatherState)(joined(1, ...seats))))
    })

    it("keeps 50 px from every other player, wherever they are", async () => {
      const place = fc.record({
        x: fc.oneof(fc.integer({ min: 0, max: 580 }), fc.constantFrom(65, 215, 365, 515)),
        y: fc.oneof(fc.integer({ min: 0, max: 380 }), fc.constantFrom(40, 90, 140, 190, 240, 290, 340))
      })
      await fc.assert(fc.property(fc.array(place, { maxLength: 15 }), (places) => {
        const others = Object.fromEntries(places.map((at, index) => [index + 1, at]))
        const { players } = gatherPlay.join(scene(others, []), seatOf(16), profile)
        for (const seat of Object.keys(others)) {
          assert.isAtLeast(distance(players[16]!, players[seat]!), gatherRules.spawnDistanceMin)
        }
      }))
    })

    it("scores nothing, and moves any gatherable at that position", () => {
      const empty = scene({}, [])
      const { x, y } = gatherPlay.join(empty, seatOf(1), profile).players[1]!
      const under = { x: x + 5, y: y + 5 }
      const state = gatherPlay.join(
        { ...empty, gatherables: [under, ...empty.gatherables.slice(1)] },
        seatOf(1),
        profile
      )
      assert.isFalse(state.gatherables.some((place) => overlap(place, state.players[1]!)))
      deepStrictEqual(state.gatherables.slice(1), empty.gatherables.slice(1))
      deepStrictEqual(scoresOf(gatherPlay.step(state, [])), [0])
    })

    it("leaves an existing seat unchanged", () => {
      const state = joined(1, 1)
      assert.strictEqual(gatherPlay.join(state, seatOf(1), profile), state)
    })

    it("finds a position for a gatherable even when random draws fail", () => {
      // sfc32 started in this state gives 0 forever: every draw is the corner, which is taken.
      const stuck = scene({ 1: { x: 20, y: 0, dx: -1 }, 2: { x: 0, y: 20 } }, [{ x: 0, y: 0 }])
      const state = gatherPlay.step({ ...stuck, random: [0, 0, 0, 0] }, [])
      deepStrictEqual(scoresOf(state), [1, 0])
      assert.isFalse(Object.values(state.players).some((player) => overlap(player, state.gatherables[0]!)))
    })
  })

  describe("scoring", () => {
    it("gives one point for a touch, and spawns a new gatherable", () => {
      const start = scene({ 1: { x: 100, y: 100 } }, [{ x: 122.5, y: 100 }])
      const beside = gatherPlay.step(start, [input(1, 1, 0)])
      deepStrictEqual(scoresOf(beside), [0], "edge to edge is no touch")
      assert.strictEqual(beside.gatherables, start.gatherables)
      const touched = gatherPlay.step(beside, [])
      deepStrictEqual(touched.scoreboard, { 1: line(1, { held: 1 }) })
      assert.notDeepEqual(touched.gatherables[0], start.gatherables[0])
      deepStrictEqual(touched.gatherables.slice(1), start.gatherables.slice(1))
      assert.strictEqual(touched.gatherables[1], start.gatherables[1])
    })

    it("never puts one gatherable onto another", () => {
      const start = scene({ 1: { x: 100, y: 100 } }, [])
      for (let seed = 0; seed < 3000; seed++) {
        const gatherables = start.gatherables.with(seed % 3, { x: 100, y: 100 })
        const next = gatherPlay.step({ ...start, gatherables, random: Random.make(seed) }, [])
        assert.strictEqual(next.scoreboard[1]!.score, 1)
        next.gatherables.forEach((place, index) => {
          for (const other of next.gatherables.slice(index + 1)) assert.isFalse(overlap(place, other))
        })
      }
    })

    it("awards a contested gatherable to the nearer player, or the lower seat in a tie", () => {
      const at = (x1: number, x2: number) =>
        scoresOf(gatherPlay.step(scene({ 1: { x: x1, y: 100 }, 2: { x: x2, y: 100 } }, [{ x: 100, y: 100 }]), []))
      deepStrictEqual(at(85, 110), [0, 1])
      deepStrictEqual(at(95, 110), [1, 0])
      deepStrictEqual(at(90, 110), [1, 0])
      deepStrictEqual(at(110, 90), [1, 0])
    })

    it("gives two points for two touched at once", () => {
      const start = scene({ 1: { x: 100, y: 100 } }, [{ x: 85, y: 100 }, { x: 110, y: 100 }])
      deepStrictEqual(scoresOf(gatherPlay.step(start, [])), [2])
    })

    it("gives the round and the point to the nearer of two players about to win in the same tick", () => {
      const start = (x1: number, x2: number) =>
        gatherPlay.step(
          scene(
            { 1: { x: x1, y: 100 }, 2: { x: x2, y: 300 } },
            [{ x: 100, y: 100 }, { x: 100, y: 300 }],
            { 1: 49, 2: 49 }
          ),
          []
        )
      deepStrictEqual(start(110, 105).phase, { name: "celebrating", winner: 2, of: "round" })
      deepStrictEqual(scoresOf(start(110, 105)), [49, 50])
      deepStrictEqual(start(105, 110).phase, { name: "celebrating", winner: 1, of: "round" })
      deepStrictEqual(start(105, 95).phase, { name: "celebrating", winner: 1, of: "round" })
    })
  })

  describe("winning", () => {
    const won = gatherPlay.step(beforeWin, [input(1, 1, 0)])

    it("takes fifty points, and credits the winner with a round", () => {
      assert.strictEqual(gatherPlay.outcome(beforeWin).winner, null)
      deepStrictEqual(won.phase, { name: "celebrating", winner: 1, of: "round" })
      deepStrictEqual(won.scoreboard, { 1: line(50, { held: 1, rounds: 1, gamesWon: 1 }), 2: line(3) })
      deepStrictEqual(gatherPlay.outcome(won), {
        standings: [{ seat: 1, score: 50, gamesWon: 1 }, { seat: 2, score: 3, gamesWon: 0 }],
        winner: 1,
        over: false
      })
    })

    it("is celebrated for three seconds, in which players run and nothing scores", () => {
      let state: GatherState = { ...won, gatherables: [{ x: 300, y: 300 }, ...won.gatherables.slice(1)] }
      state = gatherPlay.step(state, [input(1, 1, 0)])
      for (let tick = 2; tick < 180; tick++) {
        const next = gatherPlay.step(state, [])
        assert.strictEqual(next.scoreboard, state.scoreboard)
        assert.strictEqual(next.gatherables, state.gatherables)
        assert.strictEqual(next.phase, state.phase)
        assert.isAbove(next.players[1]!.x, state.players[1]!.x)
        state = next
      }
      assert.strictEqual(state.round, 1)
      const after = gatherPlay.step(state, [])
      deepStrictEqual([after.phase, after.round], [{ name: "playing" }, 2])
    })

    it("then resets points, keeps the rounds won and moves all gatherables", () => {
      const next = steps({ ...won, gatherables: [{ x: 300, y: 300 }, ...won.gatherables.slice(1)] }, 180)
      deepStrictEqual(next.scoreboard, { 1: line(0, { rounds: 1, gamesWon: 1 }), 2: line(0) })
      deepStrictEqual(gatherPlay.outcome(next).winner, null)
      for (const place of next.gatherables) {
        assert.isFalse(won.gatherables.includes(place))
        assert.isFalse(Object.values(next.players).some((player) => overlap(player, place)))
      }
      deepStrictEqual(scoresOf(gatherPlay.step(next, [])), [0, 0])
    })

    it("ranks by rounds won in this game, then points, then seat", () => {
      const start = scene({ 1: {}, 2: {}, 3: {}, 4: {} }, [])
      const scoreboard = {
        1: line(1, { gamesWon: 7 }),
        2: line(0, { rounds: 2, gamesWon: 2 }),
        3: line(4),
        4: line(1)
      }
      const { standings } = gatherPlay.outcome({ ...start, scoreboard })
      deepStrictEqual(standings.map(({ seat }) => seat), [2, 3, 1, 4])
    })
  })

  describe("dashing", () => {
    const start = scene({ 1: { x: 100, y: 100 } }, [])

    it("triples speed for nine ticks, once every two seconds", () => {
      const dashed = steps(start, 9, [input(1, 1, 0, dash)]).players[1]!
      assert.strictEqual(dashed.x, 100 + 9 * 7.5)
      const out = steps({ ...start, players: { 1: dashed } }, 10, [input(1, 1, 0, dash)])
      assert.strictEqual(out.players[1]!.x, dashed.x + 25)
      const rested = steps(start, 120, [input(1, 0, 1, dash)])
      assert.isUndefined(rested.players[1]!.rest)
      assert.strictEqual(gatherPlay.step(rested, [input(1, 1, 0, dash)]).players[1]!.x, 107.5)
    })

    it("needs the player to be moving and not wearing the crown", () => {
      assert.strictEqual(gatherPlay.step(start, [input(1, 0, 0, dash)]), start)
      const crowned = { ...start, crown: seatOf(1), scoreboard: { 1: line(9, { held: 5 }) } }
      assert.strictEqual(gatherPlay.step(crowned, [input(1, 1, 0, dash)]).players[1]!.x, 102.25)
    })

    /** Seat 1 dashes into seat 2, which stands 22 px away with the given number of gatherables. */
    const dashInto = (held: number, own = 0) => {
      const both = scene({ 1: { x: 100, y: 100 }, 2: { x: 122, y: 100 } }, [])
      const scoreboard = { 1: line(10, { held: own }), 2: line(10, { held }) }
      return { ...both, crown: held === 5 ? seatOf(2) : null, scoreboard }
    }

    it("steals a gatherable but no point, and leaves both players out of breath", () => {
      const robbed = gatherPlay.step(dashInto(3), [input(1, 1, 0, dash)])
      deepStrictEqual(robbed.scoreboard, { 1: line(11, { held: 1 }), 2: line(10, { held: 2 }) })
      deepStrictEqual(Object.values(robbed.players).map(({ rest }) => rest), [111, 111])
      deepStrictEqual(steps(robbed, 100).scoreboard, robbed.scoreboard)
    })

    it("steals nothing from a player who has none or is also dashing", () => {
      deepStrictEqual(scoresOf(steps(dashInto(0), 9, [input(1, 1, 0, dash)])), [10, 10])
      const both = dashInto(3, 3)
      deepStrictEqual(gatherPlay.step(both, [input(1, 1, 0, dash), input(2, -1, 0, dash)]).scoreboard, both.scoreboard)
    })

    it("takes the crown along with the fifth gatherable", () => {
      const next = gatherPlay.step(dashInto(5, 4), [input(1, 1, 0, dash)])
      assert.strictEqual(next.crown, 1)
      deepStrictEqual(next.scoreboard[2], line(10, { held: 4 }))
    })
  })

  describe("the crown", () => {
    const handful = {
      ...scene({ 1: { x: 100, y: 100 }, 2: {} }, []),
      scoreboard: { 1: line(5, { held: 5 }), 2: line(0) }
    }

    it("goes to a player who holds five, and gives a point per second", () => {
      assert.strictEqual(gatherPlay.step(handful, []).crown, 1)
      deepStrictEqual(scoresOf(steps(handful, 59)), [5, 0])
      deepStrictEqual(scoresOf(steps(handful, 60)), [6, 0])
      deepStrictEqual(scoresOf(steps(handful, 600)), [15, 0])
    })

    it("stays with the first to qualify, and passes on when its wearer is away", () => {
      const crowned = gatherPlay.step(handful, [])
      const both = { ...crowned, scoreboard: { ...crowned.scoreboard, 2: line(5, { held: 5 }) } }
      assert.strictEqual(steps(both, 100).crown, 1)
      assert.strictEqual(gatherPlay.step(gatherPlay.away(both, seatOf(1)), []).crown, 2)
      assert.strictEqual(gatherPlay.step(gatherPlay.away(crowned, seatOf(1)), []).crown, null)
      assert.strictEqual(gatherPlay.step(gatherPlay.leave(crowned, seatOf(1)), []).crown, null)
    })

    it("wins rounds", () => {
      const last = { ...handful, scoreboard: { 1: line(49, { held: 5 }), 2: line(0) } }
      deepStrictEqual(steps(last, 60).phase, { name: "celebrating", winner: 1, of: "round" })
    })
  })

  describe("a game", () => {
    /** Seat 1 wins this round, given both seats' previous wins. */
    const winning = (round: number, own: number, other: number) => {
      const rounds = (won: number) => ({ rounds: won, gamesWon: won })
      return gatherPlay.step({
        ...beforeWin,
        round,
        scoreboard: { 1: line(49, rounds(own)), 2: line(0, rounds(other)) }
      }, [
        input(1, 1, 0)
      ])
    }
    const wonOf = (state: GatherState) => state.phase.name === "celebrating" ? state.phase.of : null

    it("is won with three rounds, or with the most after five", () => {
      const won = (round: number, own: number, other: number) => wonOf(winning(round, own, other))
      deepStrictEqual([won(3, 2, 0), won(4, 2, 1), won(5, 1, 1)], ["game", "game", "game"])
      deepStrictEqual([won(1, 0, 0), won(4, 1, 2), won(5, 1, 2)], ["round", "round", "round"])
    })

    it("restarts after ten seconds", () => {
      const won = winning(3, 2, 0)
      assert.strictEqual(steps(won, 599).phase, won.phase)
      const next = steps(won, 600)
      deepStrictEqual([next.round, next.phase.name], [1, "playing"])
      deepStrictEqual(next.scoreboard, { 1: line(0, { gamesWon: 3 }), 2: line(0) })
    })

    it("has a final between tied leaders, in which others cannot score", () => {
      const places = [{ x: 100, y: 100 }, { x: 200, y: 200 }, { x: 300, y: 300 }]
      const players = Object.fromEntries(places.map((place, index) => [index + 1, place]))
      const lines = { 1: line(0, { rounds: 2 }), 2: line(0, { rounds: 1 }), 3: line(0, { rounds: 2 }) }
      const final = { ...scene(players, places), round: 6, scoreboard: lines }
      deepStrictEqual(scoresOf(gatherPlay.step(final, [])), [1, 0, 1])
      const left = gatherPlay.leave(gatherPlay.leave(final, seatOf(1)), seatOf(3))
      deepStrictEqual(scoresOf(gatherPlay.step(left, [])), [1])
      const away = gatherPlay.away(gatherPlay.away(final, seatOf(1)), seatOf(3))
      deepStrictEqual(scoresOf(gatherPlay.step(away, [])), [0, 1, 0])
      assert.strictEqual(wonOf(winning(6, 1, 1)), "game")
    })
  })

  describe("joining and leaving", () => {
    const start = scene({ 1: { x: 100, y: 100, dx: 1 }, 2: { x: 300, y: 300 } }, [{ x: 125, y: 100 }], { 1: 2 })

    it("away: stands still, gathers nothing, ignores input, and keeps its score", () => {
      const gone = gatherPlay.away(start, seatOf(1))
      deepStrictEqual(gone.players[1], { x: 100, y: 100, dx: 0, dy: 0, away: true })
      assert.strictEqual(steps(gone, 60, [input(1, 1, 0)]).players, gone.players)
      const onTop = { ...gone, gatherables: [{ x: 101, y: 101 }, ...gone.gatherables.slice(1)] }
      assert.strictEqual(gatherPlay.step(onTop, []), onTop)
      deepStrictEqual(gatherPlay.outcome(gone), gatherPlay.outcome(start))
      assert.strictEqual(gatherPlay.away(gone, seatOf(1)), gone)
      assert.strictEqual(gatherPlay.away(gone, seatOf(7)), gone)
    })

    it("away: lets others gather what it stands on", () => {
      const both = scene({ 1: { x: 100, y: 100 }, 2: { x: 110, y: 110 } }, [{ x: 100, y: 100 }])
      deepStrictEqual(scoresOf(gatherPlay.step(gatherPlay.away(both, seatOf(1)), [])), [0, 1])
    })

    it("back: resumes from the same position and score", () => {
      const returned = gatherPlay.back(steps(gatherPlay.away(start, seatOf(1)), 10), seatOf(1))
      deepStrictEqual(returned.players[1], { x: 100, y: 100, dx: 0, dy: 0 })
      deepStrictEqual(gatherPlay.outcome(returned).standings[0], { seat: 1, score: 2, gamesWon: 0 })
      assert.isAbove(gatherPlay.step(returned, [input(1, 1, 0)]).players[1]!.x, 100)
      assert.strictEqual(gatherPlay.back(returned, seatOf(1)), returned)
      assert.strictEqual(gatherPlay.back(returned, seatOf(7)), returned)
    })

    it("leave: removes everything about the seat", () => {
      const left = gatherPlay.leave(start, seatOf(1))
      deepStrictEqual(Object.keys(left.players), ["2"])
      deepStrictEqual(Object.keys(left.scoreboard), ["2"])
      assert.strictEqual(gatherPlay.leave(left, seatOf(1)), left)
    })

    it("a winner who leaves is no longer named, and the next round still starts", () => {
      const left = gatherPlay.leave(gatherPlay.step(beforeWin, [input(1, 1, 0)]), seatOf(1))
      assert.strictEqual(gatherPlay.outcome(left).winner, null)
      assert.isTrue(Either.isRight(Schema.decodeUnknownEither(GatherState)(left)))
      assert.strictEqual(steps(left, 180).round, 2)
    })
  })
})
