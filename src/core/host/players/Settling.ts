/** How a result, a sign-in and a backend change what is remembered about a player. Each function throws if a rule fails. */
import type { SeatId } from "../../../protocol/Ids.ts"
import type { PlayerRecord, Skill, Stakes } from "../../../protocol/Players.ts"
import type { StoredResult } from "../../../protocol/Results.ts"
import { isAnotherState } from "../../data/AnotherState.ts"
import { isEqual } from "../../data/StateHash.ts"
import { placed } from "../../room/results/EarlierResults.ts"
import { type SkillChange, skillChangeOf } from "../../room/results/Ratings.ts"
import type { PlayerRules } from "../../room/Rules.ts"
import { checkedSaved, firstSkill, ratingOf, savedOf } from "../../room/SavedData.ts"

export type Progress = Omit<PlayerRecord, "player">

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
const skillAfter = (now: Skill, { after, before }: SkillChange): Skill => (
  { mu: now.mu + after.mu - before.mu, sigma: now.sigma * after.sigma / before.sigma }
)

export const settled = (
  rules: PlayerRules,
  before: Progress,
  { result: stored, stakes }: { readonly result: StoredResult; readonly stakes: Stakes },
  seat: SeatId
): Progress => {
  const result = placed(stored, stakes)
  const change = stakes.skills && skillChangeOf(result.players, stakes.skills, seat)
  const { settle } = rules
  return {
    ...settle === undefined ? before : changed(rules, before, (saved) => settle(saved, structuredClone(result), seat)),
    ...change && { skill: skillAfter(before.skill ?? firstSkill, change) }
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
