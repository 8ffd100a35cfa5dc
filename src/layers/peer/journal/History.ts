/** Reads a match from a journal across the versions of its game that have played it. */
import { Effect } from "effect"
import { splitByRules } from "../../../core/diagnosis/replay/Changes.ts"
import type { Segment } from "../../../core/storage/journal/Segment.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { JournalError } from "../../../services/storage/Journal.ts"
import type { Disk } from "./Disk.ts"
import * as Reading from "./Reading.ts"

export interface History {
  /** Oldest first. Each part ends where the rules changed. */
  readonly parts: ReadonlyArray<{ readonly game: AnyGame; readonly segments: ReadonlyArray<Segment> }>
  /** The versions that have stored some of the match, but whose game was not given. */
  readonly missing: ReadonlyArray<number>
}

export const read = (disk: Disk, games: ReadonlyArray<AnyGame>, id: string): Effect.Effect<History, JournalError> =>
  Effect.map(Reading.written(disk, games, id), ({ segments, unread }) => {
    const all = splitByRules(games, segments)
    const missing = [...unread, ...all.flatMap(({ game, rules }) => game === undefined ? [rules.version] : [])]
    // Release 0.4.0 kept an undone version's history under the id of its match.
    const given = segments.filter(({ header }) => games.some(({ version }) => version === header.version))
    return {
      parts: splitByRules(games, given).flatMap(({ game, segments }) => game === undefined ? [] : [{ game, segments }]),
      missing: [...new Set(missing)].sort((a, b) => a - b)
    }
  })
