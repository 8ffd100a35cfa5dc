import { deepStrictEqual } from "node:assert"
import { assert, describe, it } from "vitest"
import type { GatherInput, GatherState } from "../../../src/entries/games.ts"
import { gatherBot } from "../../../src/showcase/games/gather/Bot.ts"
import { gatherPlay } from "../../../src/showcase/games/gather/Rules.ts"
import { botsPlay } from "../../games/bots.ts"
import { slow } from "../../setup/slow.ts"
import { soaked } from "../../setup/soak.ts"
import { input, type Inputs, joined, scene, seatOf } from "./gatherScenes.ts"

/** Plays with bots in every seat, whose inputs arrive `lag` ticks after the view they respond to. */
const playBots = (
  start: GatherState,
  ticksMax: number,
  lag: number,
  seen?: (state: GatherState, before: GatherState, inputs: Inputs) => void
): GatherState =>
  botsPlay({ ...gatherPlay, bot: gatherBot }, ({ players }) => Object.keys(players), start, {
    ticksMax,
    lag,
    seed: 99,
    ...(seen && { seen })
  })
    .state

describe("GatherBot", () => {
  slow(it)("1 or 16 bots finish a round within two minutes, even with stale views", () => {
    for (const seats of [1, 2, 4, 16]) {
      for (const lag of [0, 3, 8]) {
        for (let seed = 0; seed < soaked(1, 3); seed++) {
          const start = joined(seed, ...Array.from({ length: seats }, (_, index) => index + 1))
          const end = playBots(start, 7200, lag)
          assert.isAtLeast(end.round, 2, `${seats} bots, lag ${lag}, seed ${seed}`)
        }
      }
    }
  })

  slow(it)("every bot wins sometimes", () => {
    const end = playBots(joined(5, 1, 2, 3, 4), 60 * 1200, 2)
    for (const { gamesWon } of Object.values(end.scoreboard)) assert.isAtLeast(gamesWon, 1)
  })

  it("does not jitter: it sends few inputs and rarely reverses", () => {
    for (const lag of [0, 3, 8]) {
      const last = new Map<number, { readonly input: GatherInput; readonly tick: number }>()
      let tick = 0
      let asked = 0
      let turnedBack = 0
      playBots(joined(8, 1, 2, 3, 4), 3600, lag, (_, __, inputs) => {
        tick++
        for (const { input: next, seat } of inputs) {
          asked++
          const before = last.get(seat)
          if (
            before !== undefined && tick - before.tick < 9 &&
            (next.dx * before.input.dx < 0 || next.dy * before.input.dy < 0)
          ) turnedBack++
          last.set(seat, { input: next, tick })
        }
      })
      // Four bots for 60 s, making about one decision per second with four or five inputs each.
      assert.isBelow(asked, 4 * 60 * 5, `lag ${lag}`)
      // The player it chases also turns.
      assert.isAtMost(turnedBack, 20, `lag ${lag}`)
    }
  })

  it("has a human reaction time of 150 to 350 ms", () => {
    const { start: memoryAtStart, think } = gatherBot
    const waited = new Set<number>()
    for (let draw = 0; draw < 1; draw += 0.01) {
      const view = gatherPlay.view(scene({ 1: { x: 300, y: 200 } }, []))
      let memory: unknown = memoryAtStart
      for (let tick = 0; tick < 60; tick++) {
        const thought = think(view, seatOf(1), memory, () => draw)
        memory = thought.memory
        if (thought.input !== null) {
          waited.add(tick)
          break
        }
      }
    }
    deepStrictEqual([Math.min(...waited), Math.max(...waited)], [9, 21])
  })

  /** The first input of the bot in seat 1. */
  const firstInput = (state: GatherState, random: () => number): GatherInput | null => {
    let memory: unknown = gatherBot.start
    for (let tick = 0; tick < 60; tick++) {
      const thought = gatherBot.think(gatherPlay.view(state), seatOf(1), memory, random)
      if (thought.input !== null) return thought.input
      memory = thought.memory
    }
    return null
  }

  it("goes for a target that it can reach first, not one that is nearer to an opponent", () => {
    const places = [{ x: 420, y: 200 }, { x: 100, y: 200 }, { x: 580, y: 380 }]
    const state = scene({ 1: { x: 300, y: 200 }, 2: { x: 380, y: 200 } }, places)
    deepStrictEqual(firstInput(state, () => 0.5), { dx: -1, dy: 0 })
    deepStrictEqual(firstInput(gatherPlay.away(state, seatOf(2)), () => 0.5), { dx: 1, dy: 0 })
  })

  it("misjudges that one time in twelve", () => {
    const state = scene({ 1: { x: 300, y: 200 } }, [{ x: 420, y: 200 }, { x: 100, y: 200 }, { x: 0, y: 0 }])
    deepStrictEqual(firstInput(state, () => 0.084), { dx: 1, dy: 0 })
    deepStrictEqual(firstInput(state, () => 0.083), { dx: -1, dy: 0 })
  })

  it("stops when there is nothing to gather, idles while away, and resends an input that had no effect", () => {
    const { start: memoryAtStart, think } = gatherBot
    const start = scene({ 1: { x: 300, y: 200 } }, [{ x: 500, y: 200 }])
    let memory: unknown = memoryAtStart
    const asks: Array<number> = []
    for (let tick = 0; tick < 100; tick++) {
      const thought = think(gatherPlay.view(start), seatOf(1), memory, () => 0.5)
      memory = thought.memory
      if (thought.input !== null) asks.push(tick)
    }
    deepStrictEqual(asks.map((tick) => tick - asks[0]!), [0, 30, 60])
    const awayView = gatherPlay.view(gatherPlay.away(start, seatOf(1)))
    deepStrictEqual(think(awayView, seatOf(1), memory, () => 0.5), { input: null, memory: memoryAtStart })
    const won: GatherState = { ...start, phase: { name: "celebrating", winner: seatOf(1), of: "round" }, ticks: 100 }
    const celebrating = gatherPlay.view(gatherPlay.step(won, [input(1, 1, 0)]))
    let stopped: GatherInput | null = null
    for (let tick = 0; tick < 30 && stopped === null; tick++) {
      const thought = think(celebrating, seatOf(1), memory, () => 0.5)
      memory = thought.memory
      stopped = thought.input
    }
    deepStrictEqual(stopped, { dx: 0, dy: 0 })
  })
})
