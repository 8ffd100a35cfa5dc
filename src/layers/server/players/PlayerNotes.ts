/** Facts that only a few players have, one of each kind at most. They are erased with their player. */
import { Effect } from "effect"
import { joined, sql, type Statement } from "../../../core/storage/Sql.ts"
import type { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import type { PlayerDatabaseService } from "../../../services/storage/PlayerDatabase.ts"

type Stored<A> = Effect.Effect<A, ClusterStorageError>

/**
 * - `name`: the name that the backend has set. It is the only kind that a backup needs.
 * - `ticket`: the hash and the expiry of a guest's link.
 * - `unmerged`: an account with a guest whose data could not be merged. The keys say which guest.
 * - `stale`: the player's entries may not be by the rules of the ranking.
 * - `skipped`: those rules cannot read the player.
 * - `met`: the opponents of the last day's rated matches (see `Meetings`).
 * - `ranking`: the state of the ranking, under `nobody`. It begins with the id of its rules.
 */
const kinds = ["name", "ticket", "unmerged", "stale", "skipped", "met", "ranking"] as const
export type NoteKind = typeof kinds[number]

export const nobody = ""

export class PlayerNotes {
  constructor(private readonly database: PlayerDatabaseService, private readonly cluster: string) {}

  /** The condition for the notes of this kind. */
  are(kind: NoteKind): Statement {
    return sql`cluster = ${this.cluster} AND kind = ${kind}`
  }

  /** An expression for the note of the player in this column, or NULL. */
  of(kind: NoteKind, column: Statement): Statement {
    return sql`(SELECT value FROM hostless_notes AS note WHERE ${this.are(kind)} AND note.player = ${column})`
  }

  read(kind: NoteKind, player: string): Stored<string | null> {
    return Effect.map(
      this.database.read(sql`SELECT value FROM hostless_notes WHERE ${this.are(kind)} AND player = ${player}`),
      ([row]) => row === undefined ? null : row["value"] as string
    )
  }

  /** A page of the players who have such a note. */
  players(kind: NoteKind, after: string, limit: number): Stored<ReadonlyArray<string>> {
    return Effect.map(
      this.database.read(
        sql`SELECT player FROM hostless_notes WHERE ${
          this.are(kind)
        } AND player > ${after} ORDER BY player LIMIT ${limit}`
      ),
      (rows) => rows.map((row) => row["player"] as string)
    )
  }

  /** The statement that sets a note if the condition holds. Null deletes it. */
  setting(kind: NoteKind, player: string, value: string | null, condition: Statement): Statement {
    return value === null
      ? sql`DELETE FROM hostless_notes WHERE ${this.are(kind)} AND player = ${player} AND ${condition}`
      : sql`INSERT INTO hostless_notes SELECT ${this.cluster}, ${kind}, ${player}, ${value} WHERE ${condition}
        ON CONFLICT (cluster, kind, player) DO UPDATE SET value = excluded.value`
  }

  /** The statement that gives one player's note to another, unless that player has one. */
  passing(kind: NoteKind, from: string, to: string, condition: Statement): Statement {
    return sql`INSERT INTO hostless_notes SELECT cluster, kind, ${to}, value FROM hostless_notes
      WHERE ${this.are(kind)} AND player = ${from} AND ${condition} ON CONFLICT DO NOTHING`
  }

  /** The statement that marks entries which are written by other rules than the ranking's, as during a rolling deploy. */
  markingStale(player: string, scoring: string, condition: Statement): Statement {
    const isOther = sql`substr(${this.of("ranking", sql`${nobody}`)}, 1, ${scoring.length}) <> ${scoring}`
    return this.setting("stale", player, "", sql`${condition} AND ${isOther}`)
  }

  /** The statement that deletes all notes of the players whom a query selects. */
  deleting(players: Statement): Statement {
    return sql`DELETE FROM hostless_notes
      WHERE cluster = ${this.cluster} AND kind IN (${joined(kinds)}) AND player IN (${players})`
  }
}
