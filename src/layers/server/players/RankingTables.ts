/** The SQL of the pass that ranks all players again. It changes no player's row. */
import { Effect } from "effect"
import { groupsOf } from "../../../core/data/Groups.ts"
import { joined, sql, type Statement } from "../../../core/storage/Sql.ts"
import type { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import { nobody, type NoteKind } from "./PlayerNotes.ts"
import { columns, isSampled, locking, type PlayerRow, type PlayerTables, type Scores } from "./PlayerTables.ts"

type Stored<A> = Effect.Effect<A, ClusterStorageError>

/** A row and its stored entries, from one moment. */
export interface Ranked {
  readonly row: PlayerRow
  readonly scores: Scores
}

/** `scores` is null for a player whom the rules cannot read, and whose entries stay as they are. */
export interface Rescored {
  readonly row: PlayerRow
  readonly scores: Scores | null
}

/** A compare-and-set of the ranking's state. `from` is null if there is none yet. */
export interface Transition {
  readonly from: string | null
  readonly to: string
}

export interface Page {
  readonly players: ReadonlyArray<Ranked>
  /** The id of the last player that was read, or null if there was none. */
  readonly last: string | null
}

const valuesOf = (rows: ReadonlyArray<ReadonlyArray<string | number>>): Statement =>
  sql`(VALUES (${joined(rows.map((row) => joined(row)), "), (")})) AS given`

const givenRow = sql`SELECT 1 FROM hostless_players WHERE player = given.column1`
const isUnchanged = sql`EXISTS (${givenRow} AND revision = given.column2)`

export class RankingTables {
  constructor(private readonly tables: PlayerTables) {}

  state(): Stored<string | null> {
    return this.tables.notes.read("ranking", nobody)
  }

  /** Clusters that share a database also share the order of ids. Filtering after the LIMIT keeps each query short. */
  after(player: string, limit: number): Stored<Page> {
    return this.select(sql`player > ${player} ORDER BY player LIMIT ${limit}`)
  }

  top(board: string, limit: number): Stored<Page> {
    return this.select(sql`player IN (SELECT player FROM hostless_scores
      WHERE cluster = ${this.tables.cluster} AND board = ${board} ORDER BY score DESC, player DESC LIMIT ${limit})`)
  }

  noted(kind: NoteKind, after: string, limit: number): Stored<Page> {
    return this.select(sql`player IN (SELECT player FROM hostless_notes
      WHERE ${this.tables.notes.are(kind)} AND player > ${after} ORDER BY player LIMIT ${limit})`)
  }

  skipped(): Stored<number> {
    const { database, notes } = this.tables
    return Effect.map(
      database.read(sql`SELECT count(*) AS count FROM hostless_notes WHERE ${notes.are("skipped")}`),
      ([row]) => Number(row!["count"])
    )
  }

  /**
   * Stores the entries together with the state, or returns false if another server has changed that. A player who has changed
   * since being read becomes stale instead. `to` must be unique.
   */
  write({ from, to }: Transition, players: ReadonlyArray<Rescored> = []): Stored<boolean> {
    const { cluster, database, notes } = this.tables
    const hasWon = sql`${notes.of("ranking", sql`${nobody}`)} = ${to}`
    const transition = from === null
      ? sql`INSERT INTO hostless_notes VALUES (${cluster}, 'ranking', ${nobody}, ${to}) ON CONFLICT DO NOTHING`
      : sql`UPDATE hostless_notes SET value = ${to} WHERE ${
        notes.are("ranking")
      } AND player = ${nobody} AND value = ${from}`
    const over = (
      some: ReadonlyArray<Rescored>,
      statement: (given: Statement) => Statement
    ): ReadonlyArray<Statement> =>
      some.length === 0 ? [] : [statement(valuesOf(some.map(({ row }) => [row.player, row.revision])))]
    const noting =
      (kind: NoteKind, condition: Statement) =>
      (
        given: Statement
      ): Statement => sql`INSERT INTO hostless_notes SELECT ${cluster}, ${kind}, column1, '' FROM ${given}
        WHERE ${hasWon} AND ${condition} ON CONFLICT DO NOTHING`
    const entries = players.flatMap(({ row: { player, revision }, scores }) =>
      (scores ?? []).map(([board, score]) => [player, revision, board, score, isSampled(player)])
    )
    const statements = [
      transition,
      ...locking(players.map(({ row }) => row.player)),
      ...over(
        players.filter(({ scores }) => scores !== null),
        (given) =>
          sql`DELETE FROM hostless_scores WHERE ${hasWon} AND player IN (SELECT column1 FROM ${given} WHERE ${isUnchanged})`
      ),
      ...entries.length === 0 ? [] : [sql`
        INSERT INTO hostless_scores SELECT column1, ${cluster}, column3, column4, column5 FROM ${valuesOf(entries)}
        WHERE ${hasWon} AND ${isUnchanged} ON CONFLICT DO NOTHING`],
      ...over(
        players,
        (
          given
        ) => sql`DELETE FROM hostless_notes WHERE cluster = ${cluster} AND kind IN ('stale', 'skipped') AND ${hasWon}
          AND player IN (SELECT column1 FROM ${given})`
      ),
      ...over(players, noting("stale", sql`EXISTS (${givenRow} AND revision <> given.column2)`)),
      ...over(players.filter(({ scores }) => scores === null), noting("skipped", isUnchanged)),
      sql`SELECT 1 WHERE ${hasWon}`
    ]
    return Effect.map(database.write(statements), ({ length }) => length > 0)
  }

  private select(selection: Statement): Stored<Page> {
    type Found = PlayerRow & { readonly cluster: string; readonly board: string | null; readonly score: number }
    return Effect.map(
      this.tables.database.read(sql`
        SELECT page.*, board, score FROM (SELECT ${columns}, cluster FROM hostless_players WHERE ${selection}) AS page
        LEFT JOIN hostless_scores AS entry ON entry.player = page.player ORDER BY page.player`),
      (found) => {
        const rows = found as unknown as ReadonlyArray<Found>
        const own = rows.filter(({ cluster }) => cluster === this.tables.cluster)
        const players = Array.from(groupsOf(own, ({ player }) => player).values(), (entries): Ranked => ({
          row: entries[0]!,
          scores: entries.flatMap(({ board, score }) => board === null ? [] : [[board, score] as const])
        }))
        return { players, last: rows.at(-1)?.player ?? null }
      }
    )
  }
}
