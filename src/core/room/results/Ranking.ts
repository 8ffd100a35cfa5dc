/** Turns what the rules or a backend have said about a match into its places and winners. */
import type { SeatId } from "../../../protocol/Ids.ts"
import type { Exit } from "../../../protocol/Results.ts"
import { groupsOf } from "../../data/Groups.ts"
import type { Scores } from "../Rules.ts"

export interface Entrant {
  readonly seat: SeatId
  readonly team?: number
  readonly exit: Exit | null
}

export interface Verdict {
  /** Empty for a draw. Null lets the finishers and the scores decide. */
  readonly named: ReadonlyArray<SeatId> | null
  /** The seats that the rules have finished, with their places. */
  readonly finished: ReadonlyArray<readonly [SeatId, number]>
  readonly scores: Scores | undefined
}

export interface Ranking {
  readonly places: ReadonlyMap<SeatId, number>
  readonly winners: ReadonlyArray<SeatId>
}

export const hasForfeited = ({ exit }: Pick<Entrant, "exit">): boolean => exit !== null && exit !== "finished"

/** The teams, or without teams each player alone. */
export const sidesOf = <One extends Omit<Entrant, "exit">>(
  all: ReadonlyArray<One>
): ReadonlyArray<ReadonlyArray<One>> => [
  ...groupsOf(all, ({ seat, team }) => team ?? -seat).values()
]

/** The first `count` places that no finisher takes up. Two who share place 1 also take up place 2. */
export const freePlaces = (finished: Verdict["finished"], count: number): ReadonlyArray<number> => {
  const taken = new Set<number>()
  for (let [, place] of [...finished].sort((a, b) => a[1] - b[1])) {
    while (taken.has(place)) place++
    taken.add(place)
  }
  const free: Array<number> = []
  for (let place = 1; free.length < count; place++) if (!taken.has(place)) free.push(place)
  return free
}

/** Lower is better. */
type Cost = (player: Entrant) => number

const isList = (scores: Scores | undefined): scores is Extract<Scores, ReadonlyArray<unknown>> => Array.isArray(scores)

/** A player's place in a ranked list, or their negated score. */
const costByScores = (scores: Scores | undefined): Cost => {
  if (!isList(scores)) return ({ seat }) => -(scores?.[seat] || 0)
  const places = new Map<number, number>()
  scores.forEach(({ gamesWon = 0, score, seat }, at) => {
    const above = scores[at - 1]
    const isTied = above?.score === score && (above.gamesWon ?? 0) === gamesWon
    places.set(seat, isTied ? places.get(above.seat)! : at + 1)
  })
  return ({ seat }) => places.get(seat) ?? scores.length + 1
}

/** The players who were still playing at the end take the free places, in the order of their scores. */
const costByFinish = (entrants: ReadonlyArray<Entrant>, finished: Verdict["finished"], byScores: Cost): Cost => {
  const places = new Map(finished)
  const others = entrants.filter(({ seat }) => !places.has(seat))
  const free = freePlaces(finished, others.length)
  const costs = others.filter((one) => !hasForfeited(one)).map(byScores)
  const last = Math.max(...free, ...places.values())
  return (player) =>
    hasForfeited(player)
      ? last
      : places.get(player.seat) ?? free[costs.filter((cost) => cost < byScores(player)).length]!
}

/**
 * Named winners come first. The other sides rank by their summed scores, or by their mean place if players have finished or
 * `scores` is a ranked list. Players who have forfeited come last, and never win.
 */
export const ranked = (entrants: ReadonlyArray<Entrant>, { finished, named, scores }: Verdict): Ranking => {
  const byScores = costByScores(scores)
  const costOf = finished.length === 0 ? byScores : costByFinish(entrants, finished, byScores)
  const isMean = finished.length > 0 || isList(scores)
  const isDraw = named?.length === 0
  const allSides = sidesOf(entrants)
  const sides = allSides.filter((side) => !side.every(hasForfeited)).map((members) => {
    const isNamed = members.some(({ seat }) => named?.includes(seat))
    const total = members.reduce((sum, member) => sum + costOf(member), 0)
    return { members, isNamed, cost: isNamed || isDraw ? 0 : isMean ? total / members.length : total }
  })
  const places = new Map(entrants.map(({ seat }) => [seat, sides.length + 1]))
  for (const { cost, isNamed, members } of sides) {
    const ahead = sides.filter((other) => other.isNamed === isNamed ? other.cost < cost : other.isNamed)
    for (const member of members) if (!hasForfeited(member)) places.set(member.seat, ahead.length + 1)
  }
  const first = entrants.filter((one) => !hasForfeited(one) && places.get(one.seat) === 1).map(({ seat }) => seat)
  // A side that has played alone wins only with a score or a finish.
  const isDecided = sides.length === 1
    ? allSides.length > 1 || scores !== undefined || finished.length > 0
    : sides.some(({ cost }) => cost !== sides[0]!.cost)
  return { places, winners: sides.some(({ isNamed }) => isNamed) || (isDecided && !isDraw) ? first : [] }
}
