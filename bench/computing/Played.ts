/** A game played by its bots and recorded tick by tick, as the workload for every architecture. */
import { source } from "../../src/core/data/Random.ts"
import * as StateHash from "../../src/core/data/StateHash.ts"
import type { AnyGame, SeatInput } from "../../src/games/Game.ts"
import { SeatId } from "../../src/protocol/Ids.ts"

export interface Played {
  readonly game: AnyGame
  readonly players: number
  readonly inputs: ReadonlyArray<ReadonlyArray<SeatInput<unknown>>>
  readonly states: ReadonlyArray<unknown>
}

const seed = 7

export const begin = (game: AnyGame, players: number): unknown => {
  const options = game.match === undefined ? undefined : { ...(game.match.defaults as object), seats: players }
  return Array.from({ length: players }, (_, i) => SeatId.make(i + 1)).reduce<unknown>(
    (state, seat) => game.join(state, seat, { name: `p${seat}`, color: "#102030" }),
    game.initial(seed, options)
  )
}

/** Plays for the given number of seconds. */
export const play = (game: AnyGame, players: number, seconds: number): Played => {
  const chance = source(seed)
  const bot = game.bot!
  const memories = Array.from({ length: players }, (): unknown => bot.start)
  let state = begin(game, players)
  const inputs: Array<ReadonlyArray<SeatInput<unknown>>> = []
  const states: Array<unknown> = []
  for (let tick = 0; tick < seconds * game.tickRate; tick++) {
    const view: unknown = game.view(state)
    const now: Array<SeatInput<unknown>> = []
    memories.forEach((memory, i) => {
      const seat = SeatId.make(i + 1)
      const thought = bot.think(view, seat, memory, chance)
      memories[i] = thought.memory
      if (thought.input !== null) now.push({ seat, input: thought.input })
    })
    state = game.outcome(state).over ? begin(game, players) : game.step(state, now)
    inputs.push(now)
    states.push(state)
  }
  return { game, players, inputs, states }
}

/** Perturbs the first number in a state whose key does not mark it as an integer. */
const nudged = (value: unknown, by: number): unknown => {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value
  const entries = Object.entries(value)
  const at = entries.findIndex(([key, inner]) => key === "x" && typeof inner === "number")
  if (at >= 0) return { ...value, x: (entries[at]![1] as number) + by }
  for (const [key, inner] of entries) {
    const next = nudged(inner, by)
    if (next !== inner) return { ...value, [key]: next }
  }
  return value
}

/**
 * Injects one error of 10^-9 on one node, as another engine's `Math.sin` might. Returns how many of the remaining ticks
 * differ, whether the final scores differ, and when a state hash every `digestEvery` ticks detects it.
 */
export const divergence = ({ game, inputs, states }: Played, digestEvery: number) => {
  const start = Math.floor(inputs.length / 10)
  let state = nudged(states[start], 1e-9)
  let differing = 0
  let foundAfter: number | null = null
  let last = start
  for (let tick = start + 1; tick < inputs.length; tick++) {
    if (game.outcome(state).over || game.outcome(states[tick - 1]).over) break
    state = game.step(state, inputs[tick]!)
    last = tick
    if (StateHash.hash(state) === StateHash.hash(states[tick])) continue
    differing += 1
    if (foundAfter === null && tick % digestEvery === 0) foundAfter = tick - start
  }
  const scores = (of: unknown) => JSON.stringify(game.outcome(of).standings)
  return {
    ticks: last - start,
    differing,
    scoresDiffer: scores(state) !== scores(states[last]),
    foundAfterTicks: foundAfter
  }
}
