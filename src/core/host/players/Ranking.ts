/**
 * Decides whose rules rank the players. The storage names one set of rules, and only servers that have them write entries in bulk.
 *
 * During a rolling deploy, both versions would claim the leaderboards in turn. So a server takes them at once only as it starts,
 * and never from a higher version. Later it may only challenge. Any server with the ranking's rules dismisses a challenge, and
 * one that stands shows that none is left.
 */
import type { Ranking } from "../../../protocol/Ranking.ts"
import type { PlayerRules } from "../../room/Rules.ts"
import { digest } from "../../room/SeatTokens.ts"
import { attempt, Failed } from "../faults/TimeLimit.ts"
import { boardsOf } from "./Settling.ts"

/** A copy of the data in which every number is another. */
const varied = (value: unknown, next: () => number): unknown =>
  typeof value === "number"
    ? next()
    : Array.isArray(value)
    ? value.map((one) => varied(one, next))
    : typeof value === "object" && value !== null && !(value instanceof Uint8Array)
    ? Object.fromEntries(Object.entries(value).map(([key, one]) => [key, varied(one, next)]))
    : value

/** Identifies how the rules score players. A function's text does not show the constants that it uses, so it is also tried. */
const identify = (rules: PlayerRules): string => {
  const boards = Object.keys(rules.leaderboards).sort().map((name) => {
    const scoreOf = rules.leaderboards[name]!
    const scores = [0, 1, 7, 100, 100_003].map((step) => {
      let last = 0
      const score = attempt(() => String(scoreOf(varied(rules.defaults, () => last += step))))
      return score instanceof Failed ? null : score
    })
    return [String(scoreOf), scores]
  })
  return digest(JSON.stringify([boardsOf(rules), boards, rules.migrations.map(String)])).slice(0, 32)
}

const scorings = new WeakMap<PlayerRules, string>()

export const scoringOf = (rules: PlayerRules): string =>
  scorings.get(rules) ?? scorings.set(rules, identify(rules)).get(rules)!

/** Servers look at the ranking this often. */
export const lookEveryMs = 5_000
const challengeMs = 4 * lookEveryMs

export interface Server extends Pick<Ranking, "scoring" | "version"> {
  /** Whether this is its first look. */
  readonly isStarting: boolean
  /** For how long it has seen the ranking's present revision. */
  readonly unchangedMs: number
}

export const stepOf = (ranking: Ranking | null, server: Server): "begin" | "challenge" | "rank" | "wait" => {
  if (ranking === null) return "begin"
  if (ranking.scoring === server.scoring) return "rank"
  if (server.isStarting && server.version >= ranking.version) return "begin"
  if (!ranking.isChallenged) return "challenge"
  return server.unchangedMs >= challengeMs ? "begin" : "wait"
}
