/** A game played by its bots and recorded tick by tick, as the workload for every architecture. */
import * as StateHash from "../../src/core/data/StateHash.ts"
import type { AppliedEntry } from "../../src/core/replication/replica/CheckedStates.ts"
import * as Room from "../../src/core/room/Room.ts"
import type { AnyGame } from "../../src/games/Game.ts"
import { history } from "../../src/tools/simulation/BotMatch.ts"

export interface Played {
  readonly game: AnyGame
  readonly entries: ReadonlyArray<AppliedEntry>
}

/** Plays for the given number of seconds. */
export const play = (game: AnyGame, players: number, seconds: number): Played => (
  { game, entries: [...history(game, players, seconds * game.tickRate)] }
)

/** Whether the entry is a tick of play, rather than one of a lobby or a countdown. */
export const isPlay = ({ before, event }: AppliedEntry): boolean =>
  event._tag === "tick" && (before.match?.stage ?? "playing") === "playing"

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
export const divergence = ({ entries, game }: Played, digestEvery: number) => {
  const start = entries.findIndex((entry, at) => at >= entries.length / 10 && isPlay(entry))
  let real = entries[start]!.state
  let state = { ...real, game: nudged(real.game, 1e-9) }
  let ticks = 0
  let differing = 0
  let foundAfter: number | null = null
  for (const entry of entries.slice(start + 1)) {
    if ([state, real].some(({ match }) => match?.stage === "over")) break
    state = Room.apply(game, state, entry.event, state.reign) as Room.RoomState
    real = entry.state
    if (entry.event._tag !== "tick") continue
    ticks += 1
    if (StateHash.hash(state.game) === StateHash.hash(real.game)) continue
    differing += 1
    if (foundAfter === null && real.seq % digestEvery === 0) foundAfter = ticks
  }
  const scores = (of: Room.RoomState) => JSON.stringify(game.outcome(of.game).standings)
  return { ticks, differing, scoresDiffer: scores(state) !== scores(real), foundAfterTicks: foundAfter }
}
