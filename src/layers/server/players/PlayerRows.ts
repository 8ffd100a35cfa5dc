/** Converts between a player's row and its meaning under the game's rules. The functions throw if a rule fails. */
import { Effect } from "effect"
import { describe } from "../../../core/data/text/Thrown.ts"
import { attempt, Failed } from "../../../core/host/faults/TimeLimit.ts"
import { scoringOf } from "../../../core/host/players/Ranking.ts"
import { boardsOf, hasProgress, type Progress, scoresOf } from "../../../core/host/players/Settling.ts"
import type { PlayerRules } from "../../../core/room/Rules.ts"
import { ratingOf, savedOf } from "../../../core/room/SavedData.ts"
import { fromJson, toJson } from "../../../protocol/PlainData.ts"
import type { PlayerData } from "../../../services/backend/PlayersClient.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import type { Change, PlayerRow } from "./PlayerTables.ts"

export const randomId = (): string => crypto.getRandomValues(new Uint8Array(16)).toHex()

/** The rules of a game that only has guests. */
export const noRules: PlayerRules = {
  Saved: undefined,
  defaults: null,
  migrations: [],
  settle: undefined,
  merge: undefined,
  leaderboards: {},
  isRated: false
}

/** Runs the game's own code under its time limit. `what` begins the message if it fails. Ask for stack frames only if no caller gets that. */
export const running = <A>(
  reason: RoomsError["reason"],
  what: string,
  task: () => A,
  framesMax: number = 0
): Effect.Effect<A, RoomsError> =>
  Effect.suspend(() => {
    const result = attempt(task)
    return result instanceof Failed
      ? new RoomsError({ reason, detail: `${what}: ${describe(result.thrown, framesMax)}` })
      : Effect.succeed(result)
  })

export const progressOf = ({ format, mu, saved, sigma }: PlayerRow): Progress => ({
  ...saved !== null && { saved: { format, value: fromJson(saved) } },
  ...mu !== null && { skill: { mu, sigma: sigma! } }
})

export const dataOf = (rules: PlayerRules, row: PlayerRow): PlayerData => {
  const { saved, skill } = progressOf(row)
  return { saved: rules.Saved === undefined ? null : savedOf(rules, saved), rating: ratingOf(skill) }
}

/** The row with this progress, and its entries. An alias has none. */
export const changeOf = (rules: PlayerRules, row: PlayerRow, progress: Progress, key?: string): Change => {
  const { saved, skill } = progress
  return {
    row: {
      ...row,
      saved: saved === undefined ? null : toJson(saved.value),
      format: saved?.format ?? 0,
      mu: skill?.mu ?? null,
      sigma: skill?.sigma ?? null,
      boards: boardsOf(rules).join(),
      unusedSinceMs: hasProgress(progress) ? null : row.unusedSinceMs
    },
    entries: { scores: row.successor === null ? [...scoresOf(rules, progress)] : [], scoring: scoringOf(rules) },
    key
  }
}

/** Why these rules could not use the player's data, or null. */
export const problemOf = (rules: PlayerRules, row: PlayerRow): string | null => {
  const result = attempt(() => [dataOf(rules, row), scoresOf(rules, progressOf(row))])
  return result instanceof Failed ? describe(result.thrown, 0) : null
}
