/** Chooses free positions for new items and players. */
import * as Random from "../../../core/data/Random.ts"
import { distanceSquared, gatherRules, overlap, xMax, yMax } from "./Field.ts"
import type { GatherPlace, GatherState } from "./Schemas.ts"

/** At most 18 other squares block under ⅛ of all positions, so all of these draws fail only once in 10^28 times. */
const placementDrawsMax = 32

/** A uniformly random position that overlaps none of `taken`. */
const freePlace = (
  random: Random.Random,
  taken: ReadonlyArray<GatherPlace>
): readonly [place: GatherPlace, next: Random.Random] => {
  const isFree = (place: GatherPlace): boolean => !taken.some((other) => overlap(other, place))
  let next = random
  for (let draw = 0; draw < placementDrawsMax; draw++) {
    const [x, afterX] = Random.nextInt(next, xMax + 1)
    const [y, afterY] = Random.nextInt(afterX, yMax + 1)
    next = afterY
    if (isFree({ x, y })) return [{ x, y }, next]
  }
  // Fall back to a grid of 600 cells. Each of the 18 squares blocks at most four, so one is free.
  for (let x = 0; x <= xMax; x += gatherRules.square) {
    for (let y = 0; y <= yMax; y += gatherRules.square) if (isFree({ x, y })) return [{ x, y }, next]
  }
  throw new RangeError("Gather: no free place on the field")
}

/**
 * Moves the items selected by `moves` to new positions, clear of all players, including those who are away and may
 * return.
 */
export const replaceGatherables = (state: GatherState, moves: (place: GatherPlace) => boolean): GatherState => {
  if (!state.gatherables.some(moves)) return state
  const players = Object.values(state.players)
  const gatherables: Array<GatherPlace> = []
  let random = state.random
  for (const [index, place] of state.gatherables.entries()) {
    const staying = state.gatherables.slice(index + 1).filter((other) => !moves(other))
    const [next, after] = moves(place)
      ? freePlace(random, [...players, ...gatherables, ...staying])
      : [place, random] as const
    gatherables.push(next)
    random = after
  }
  return { ...state, gatherables, random }
}

/**
 * The 16 spawn points, 150 px apart horizontally and 100 px vertically. A player is within 50 px of at most one of
 * them, so 15 players always leave one that is far enough from everyone.
 */
const spawnPlaces: ReadonlyArray<GatherPlace> = Array.from({ length: gatherRules.seatsMax }, (_, index) => ({
  x: (index % 4) * 150 + 65,
  y: Math.floor(index / 4) * 100 + 40
}))

/** The spawn point farthest from its nearest player. Ties go to the first. */
export const spawnPlace = (players: GatherState["players"]): GatherPlace => {
  const others = Object.values(players)
  const room = (place: GatherPlace): number => Math.min(...others.map((player) => distanceSquared(player, place)))
  return spawnPlaces.reduce((best, place) => room(place) > room(best) ? place : best)
}
