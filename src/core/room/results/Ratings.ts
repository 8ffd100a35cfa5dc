/** How the places of a rated match change its players' skills. */
import type { SeatId } from "../../../protocol/Ids.ts"
import type { Skill, Stakes } from "../../../protocol/Players.ts"
import { groupsOf } from "../../data/Groups.ts"
import untypedRate from "./OpenSkill.ts"
import { type Entrant, hasForfeited, sidesOf } from "./Ranking.ts"

type Teams = ReadonlyArray<ReadonlyArray<Skill>>

/** A lower `rank` is better. */
const rate = untypedRate as (teams: Teams, options: { readonly rank: ReadonlyArray<number> }) => Teams

export interface SkillChange {
  readonly before: Skill
  readonly after: Skill
}

type Placed = Entrant & { readonly place: number }
type Skills = NonNullable<Stakes["skills"]>

/** The teams' skills after they have finished in this order, which lists their indices. */
const ratedIn = (teams: Teams, order: ReadonlyArray<number>): Teams =>
  rate(teams.map((team) => team.map(({ mu, sigma }) => ({ mu, sigma }))), {
    rank: teams.map((_, at) => order.indexOf(at))
  })

/** The work grows with the cube of the teams, so a larger match gets OpenSkill's own ties. */
const averagedTeamsMax = 32

const meanOf = (skills: ReadonlyArray<Skill>): Skill => ({
  mu: skills.reduce((sum, { mu }) => sum + mu, 0) / skills.length,
  sigma: skills.reduce((sum, { sigma }) => sum + sigma, 0) / skills.length
})

/**
 * OpenSkill's own ties can give a loser more than the winners who share a place. So equal teams take each of their places once,
 * and get the mean. A player who has forfeited is rated as if their whole team had come last.
 */
const changesOf = (players: ReadonlyArray<Placed>, skills: Skills): ReadonlyMap<SeatId, SkillChange> => {
  const teams = sidesOf(skills)
  const changes = new Map<SeatId, SkillChange>()
  if (teams.length < 2) return changes
  const playerAt = new Map(players.map((one) => [one.seat, one]))
  const places = teams.map((team) =>
    Math.min(...team.map(({ seat }) => playerAt.get(seat)?.place ?? players.length + 1))
  )
  if (teams.length > averagedTeamsMax) {
    const rated = rate(teams, { rank: places }).flat()
    return new Map(teams.flat().map((before, at) => [before.seat, { before, after: rated[at]! }]))
  }
  const order = [...teams.keys()].sort((a, b) => places[a]! - places[b]!)
  const asPlaced = ratedIn(teams, order)
  for (const tied of groupsOf(order, (at) => places[at]).values()) {
    const first = order.indexOf(tied[0]!)
    const outcomes = tied.map((_, turn) =>
      turn === 0
        ? asPlaced
        : ratedIn(
          teams,
          order.map((at, place) => places[at] === places[tied[0]!] ? tied[(place - first + turn) % tied.length]! : at)
        )
    )
    for (const at of tied) {
      for (const [member, before] of teams[at]!.entries()) {
        const player = playerAt.get(before.seat)
        const own = player === undefined || hasForfeited(player)
          ? [ratedIn(teams, [...order.filter((other) => other !== at), at])]
          : outcomes
        changes.set(before.seat, { before, after: meanOf(own.map((rated) => rated[at]![member]!)) })
      }
    }
  }
  return changes
}

/** A result is settled one player at a time. */
const known = /* @__PURE__ */ new WeakMap<ReadonlyArray<Placed>, ReadonlyMap<SeatId, SkillChange>>()

/** Null unless the seat had a skill at the start. */
export const skillChangeOf = (players: ReadonlyArray<Placed>, skills: Skills, seat: SeatId): SkillChange | null => {
  if (!known.has(players)) known.set(players, changesOf(players, skills))
  return known.get(players)!.get(seat) ?? null
}
