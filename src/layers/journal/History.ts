/** Reads a match from a journal across the versions of its game that have played it. */
import { Effect } from "effect"
import * as Records from "../../core/journal/Records.ts"
import type { Segment } from "../../core/journal/Segment.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { JournalError } from "../../services/Journal.ts"
import { type Disk, idOf, matchOf, numbered } from "./Disk.ts"
import * as Reading from "./Reading.ts"

export interface History {
  /** Oldest first. Each part ends where the next was migrated from. */
  readonly parts: ReadonlyArray<{ readonly game: AnyGame; readonly segments: ReadonlyArray<Segment> }>
  /** The versions that have stored some of the match, but whose game was not given. */
  readonly missing: ReadonlyArray<number>
}

/** The version of each file that holds some of the match. */
const versionsIn = Effect.fnUntraced(function*(disk: Disk, id: string) {
  const match = matchOf(id)
  const versions = new Map<string, number>()
  for (const file of numbered(yield* disk.list)) {
    if (file.kind === "room" && file.id !== id && file.id !== match) continue
    const bytes = yield* disk.read(file.name)
    const header = Records.headerIn(bytes)
    const hasMatch = file.kind === "room" || Records.snapshotsIn(bytes).some((state) => idOf(state) === match)
    if (header !== null && hasMatch) versions.set(file.name, header.version)
  }
  return versions
})

/** Starts from the highest of the games and follows the migrations back. */
export const read = Effect.fnUntraced(function*(
  disk: Disk,
  games: ReadonlyArray<AnyGame>,
  id: string
): Effect.fn.Return<History, JournalError> {
  const versions = yield* versionsIn(disk, id)
  const parts: Array<History["parts"][number]> = []
  for (const game of [...games].sort((a, b) => b.version - a.version)) {
    const migrated = parts[0]?.segments[0]!.from!.migrated
    if (parts.length > 0 && migrated?.from !== game.version) continue
    const list = Effect.map(
      disk.list,
      (all) => all.filter(({ name }) => (versions.get(name) ?? game.version) === game.version)
    )
    const own: Disk = { ...disk, list, read: (name) => disk.read(name) }
    const all = yield* Reading.read(own, game, parts.length === 0 ? id : matchOf(id))
    // If the update was undone, the old version has played on beyond the migration.
    const segments = all.filter(({ last }) => last <= (migrated?.seq ?? Infinity))
    if (segments.length > 0) parts.unshift({ game, segments })
  }
  const missing = [...new Set(versions.values())].filter((version) => games.every((game) => game.version !== version))
  return { parts, missing: missing.sort((a, b) => a - b) }
})
