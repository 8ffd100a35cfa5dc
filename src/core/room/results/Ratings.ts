/** How the places of a rated match change its players' skills. */
import type { SeatId } from "../../../protocol/Ids.ts"
import type { Skill, Stakes } from "../../../protocol/Players.ts"
import untypedRate from "./OpenSkill.ts"
import { type Entrant, hasForfeited, sidesOf } from "./Ranking.ts"

type Teams = ReadonlyArray<ReadonlyArray<Skill>>

/** A lower `rank` is better, and equal ones are a draw. */
const rate = untypedRate as (teams: Teams, options: { readonly rank: ReadonlyArray<number> }) => Teams

export interface SkillChange {
  readonly before: Skill
  readonly after: Skill
}

/** Null unless the seat had a skill at the start. A player who has forfeited is rated as if their whole team had come last. */
export const skillChangeOf = (
  players: ReadonlyArray<Entrant & { readonly place: number }>,
  skills: NonNullable<Stakes["skills"]>,
  seat: SeatId
): SkillChange | null => {
  const before = skills.find((one) => one.seat === seat)
  const teams = sidesOf(skills)
  if (before === undefined || teams.length < 2) return null
  const last = players.length + 1
  const own = players.find((one) => one.seat === seat)
  const places = teams.map((team) =>
    team.includes(before) && (own === undefined || hasForfeited(own))
      ? last + 1
      : Math.min(...team.map((member) => players.find((one) => one.seat === member.seat)?.place ?? last))
  )
  const rank = places.map((place) => places.filter((other) => other < place).length)
  const rated = rate(teams.map((team) => team.map(({ mu, sigma }) => ({ mu, sigma }))), { rank })
  return { before, after: rated.flat()[teams.flat().indexOf(before)]! }
}
