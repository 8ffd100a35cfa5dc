/** Splits a match at its changes of rules. The entry of a change is the snapshot that begins the next part. */
import type { Header } from "../../../protocol/Journal.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"
import { isSame, rulesOf } from "../../host/RulesId.ts"
import type { RecordedGame } from "../../room/Recorded.ts"
import { fits, misfitOf } from "../../storage/journal/Records.ts"
import { joined, type Segment } from "../../storage/journal/Segment.ts"

/** A segment whose snapshot names its rules, with the header of its file. */
export interface Played extends Segment {
  readonly header: Header
}

export interface Stint<Game> {
  readonly rules: RulesId
  /** Undefined if none of the given games can read it. */
  readonly game: Game | undefined
  readonly segments: ReadonlyArray<Segment>
}

/**
 * The game that has played a part, or else another of its version. Most edits leave earlier play as it was, and a replay's
 * hashes show whether this one has.
 */
export const gameFor = <Game extends RecordedGame>(games: ReadonlyArray<Game>, rules: RulesId): Game | undefined =>
  games.find((game) => isSame(rulesOf(game), rules)) ?? games.findLast(({ version }) => version === rules.version)

/** Joins segments, given in the order of their writes, into one history. Consecutive ones of one game share a part. */
export const splitByRules = <Game extends RecordedGame>(
  games: ReadonlyArray<Game>,
  written: ReadonlyArray<Played>
): ReadonlyArray<Stint<Game>> => {
  const parts: Array<Stint<Game> & { readonly segments: Array<Segment> }> = []
  for (const { header, ...segment } of joined(written)) {
    const { from } = segment
    const last = parts.at(-1)
    if (from !== null) {
      const rules = from.rules!
      const game = gameFor(games.filter((one) => misfitOf(one, header) === null && fits(one, from)), rules)
      if (last?.rules.version !== rules.version || last.game !== game) parts.push({ rules, game, segments: [] })
    }
    parts.at(-1)!.segments.push(segment)
  }
  return parts
}
