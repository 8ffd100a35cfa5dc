/** How a result, a sign-in and a backend change what is remembered about a player. Each function throws if a rule fails. */
import type { SeatId } from "../../../protocol/Ids.ts"
import type { MatchResult } from "../../../protocol/Outbox.ts"
import type { PlayerRecord, Skill, Stakes } from "../../../protocol/Players.ts"
import { isAnotherState } from "../../data/AnotherState.ts"
import { groupsOf } from "../../data/Groups.ts"
import { isEqual } from "../../data/StateHash.ts"
import { winnersOf } from "../../room/MatchEnds.ts"
import type { PlayerRules } from "../../room/Rules.ts"
import { checkedSaved, firstSkill, ratingOf, savedOf } from "../../room/SavedData.ts"
import untypedRate from "./OpenSkill.ts"

export type Progress = Omit<PlayerRecord, "player">

type Teams = ReadonlyArray<ReadonlyArray<Skill>>

/** A lower `rank` is better, and equal ones are a draw. */
const rate = untypedRate as (teams: Teams, options: { readonly rank: ReadonlyArray<number> }) => Teams

/** The result as `settle` gets it. */
export interface SettledResult extends Omit<MatchResult, "winner" | "winners" | "players"> {
  readonly winner: number | null
  /** Empty after a draw. In a rated match, it leaves out players who have left or were replaced by a bot. */
  readonly winners: ReadonlyArray<number>
  readonly players: ReadonlyArray<
    Omit<MatchResult["players"][number], "seat"> & { readonly seat: number }
  >
  readonly rated: boolean
}

export const hasProgress = ({ saved, skill }: Progress): boolean => saved !== undefined || skill !== undefined

/** Runs a function that changes a copy of the saved data in place. */
export const changed = (rules: PlayerRules, progress: Progress, change: (saved: unknown) => unknown): Progress => {
  const saved = savedOf(rules, progress.saved)
  const returned = change(saved)
  if (returned instanceof Promise) throw new TypeError("A function that changes saved data must not be async.")
  if (isAnotherState(returned, saved as object) && isEqual(saved, savedOf(rules, progress.saved))) {
    throw new TypeError("A function that changes saved data returned new data, which is ignored. Change it in place.")
  }
  return { ...progress, saved: { format: rules.migrations.length, value: checkedSaved(rules, saved) } }
}

/** One player can have had several seats in a match, and the last one counts. */
export const seatsToSettle = ({ players }: Stakes): Stakes["players"] => [
  ...new Map(players.map((one) => [one.player, one])).values()
]

/** The skills from the start decide the change, so it is the same in whichever order a player's matches are settled. */
const skillAfter = (now: Skill, result: MatchResult, stakes: Stakes, seat: SeatId): Skill => {
  const { forfeits, skills = [] } = stakes
  const before = skills.find((one) => one.seat === seat)
  const teams = [...groupsOf(skills, (one) => one.team ?? one.seat).values()]
  if (before === undefined || teams.length < 2) return now
  const winners = winnersOf(result)
  const standings = teams.map((team) => {
    const stayed = team.filter((one) => !forfeits.includes(one.seat))
    const hasLost = stayed.length === 0 || (team.includes(before) && forfeits.includes(seat))
    const isWinner = stayed.some((one) => winners.includes(one.seat))
    const score = stayed.reduce((sum, one) => sum + (result.players.find((p) => p.seat === one.seat)?.score ?? 0), 0)
    // Scores rank only those whom somebody has beaten.
    return hasLost
      ? { tier: team.includes(before) ? 3 : 2, score: 0 }
      : { tier: isWinner ? 0 : 1, score: isWinner || winners.length === 0 ? 0 : score }
  })
  const rank = standings.map((own) =>
    standings.filter(({ score, tier }) => tier < own.tier || (tier === own.tier && score > own.score)).length
  )
  const rated = rate(teams.map((team) => team.map(({ mu, sigma }) => ({ mu, sigma }))), { rank })
  const after = rated.flat()[teams.flat().indexOf(before)]!
  return { mu: now.mu + after.mu - before.mu, sigma: now.sigma * after.sigma / before.sigma }
}

export const settled = (
  rules: PlayerRules,
  before: Progress,
  { result, stakes }: { readonly result: MatchResult; readonly stakes: Stakes },
  seat: SeatId
): Progress => {
  const rated = stakes.skills !== undefined
  const winners = winnersOf(result).filter((one) => !rated || !stakes.forfeits.includes(one))
  const given = { ...structuredClone(result), winner: winners.length === 1 ? winners[0]! : null, winners, rated }
  const { settle } = rules
  return {
    ...settle === undefined ? before : changed(rules, before, (saved) => settle(saved, given, seat)),
    ...rated && { skill: skillAfter(before.skill ?? firstSkill, result, stakes, seat) }
  }
}

/** An account's progress once a guest has signed in to it. Of two ratings, the account's stays. */
export const merged = (rules: PlayerRules, account: Progress, guest: Progress): Progress => {
  const { merge } = rules
  if (account.saved === undefined || guest.saved === undefined) return { ...guest, ...account }
  if (merge === undefined) throw new TypeError("Both players have saved data, and the game has no mergeSaved.")
  return { ...guest, ...changed(rules, account, (saved) => merge(saved, savedOf(rules, guest.saved))) }
}

export const ratingBoard = "rating"

export const boardsOf = ({ isRated, leaderboards }: PlayerRules): ReadonlyArray<string> =>
  [...Object.keys(leaderboards), ...isRated ? [ratingBoard] : []].sort()

/** The player's entries, by the names of their leaderboards. */
export const scoresOf = (rules: PlayerRules, { saved, skill }: Progress): ReadonlyMap<string, number> => {
  const scores = new Map<string, number>()
  if (rules.isRated && skill !== undefined) scores.set(ratingBoard, ratingOf(skill))
  for (const [name, scoreOf] of saved === undefined ? [] : Object.entries(rules.leaderboards)) {
    const score = scoreOf(savedOf(rules, saved))
    if (score === null) continue
    if (!Number.isFinite(score)) throw new TypeError(`leaderboards.${name} must return a finite number or null.`)
    scores.set(name, score + 0)
  }
  return scores
}
