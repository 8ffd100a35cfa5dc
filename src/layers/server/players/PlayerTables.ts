/**
 * Reads and writes players' rows. A write is a compare-and-set that travels in one message, so no lock waits for a server, and
 * a conflict is no error that PostgreSQL would log with the row.
 */
import { Array as Arr, Effect } from "effect"
import { digest } from "../../../core/room/SeatTokens.ts"
import { joined, sql, type SqlRows, type Statement } from "../../../core/storage/Sql.ts"
import type { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import type { PlayerDatabaseService } from "../../../services/storage/PlayerDatabase.ts"
import { PlayerNotes } from "./PlayerNotes.ts"

type Stored<A> = Effect.Effect<A, ClusterStorageError>

export interface PlayerRow {
  readonly player: string
  readonly digest: string
  /** For the developer's queries. PostgreSQL's text cannot hold every character of an id. */
  readonly account: string
  readonly name: string
  /** JSON. */
  readonly saved: string | null
  readonly format: number
  readonly mu: number | null
  readonly sigma: number | null
  /** The leaderboards that the game had when the player's entries were written. */
  readonly boards: string
  /** Set for an alias: the account that this guest has signed in to, or the guest whose link it has followed. That row has none. */
  readonly successor: string | null
  /** Set if the player has aliases: the latest of them. */
  readonly guest: string | null
  /** Set for a guest who has never had a seat or data. */
  readonly unusedSinceMs: number | null
  readonly revision: string
}

export type Scores = ReadonlyArray<readonly [board: string, score: number]>

/** `row` has the revision that was read. */
export interface Change {
  readonly row: PlayerRow
  /** The player's entries, and the id of the rules that gave them. Without it, the stored ones stay. */
  readonly entries?: { readonly scores: Scores; readonly scoring: string }
  /** Recorded in the same transaction. */
  readonly key?: string | undefined
}

/** What became of a key. `refusal` is null if it has been applied. */
export interface KeyOutcome {
  readonly refusal: string | null
}

export const hashOf = (text: string): string => digest(text).slice(0, 32)

export const columns = sql`player, digest, account, name, saved, format, mu, sigma, boards, successor, guest,
  unused_since AS "unusedSinceMs", revision`

const asRows = (rows: SqlRows): ReadonlyArray<PlayerRow> => rows as unknown as ReadonlyArray<PlayerRow>

export const isSampled = (player: string): number => Number(player.startsWith("00"))

const hasRevision = (player: string, revision: string): Statement =>
  sql`EXISTS (SELECT 1 FROM hostless_players WHERE player = ${player} AND revision = ${revision})`

/** Always in the same order, so that two transactions cannot wait for each other. */
export const locking = (players: ReadonlyArray<string>): ReadonlyArray<Statement> =>
  players.toSorted().map((player) => sql`UPDATE hostless_players SET revision = revision WHERE player = ${player}`)

const accountsPerRead = 250
const deletedAtOnce = 256

export class PlayerTables {
  readonly notes: PlayerNotes

  /** `cluster` is the game's name, a slash and the cluster's name. */
  constructor(readonly database: PlayerDatabaseService, readonly cluster: string) {
    this.notes = new PlayerNotes(database, cluster)
  }

  byAccounts(accounts: ReadonlyArray<string>): Stored<ReadonlyArray<PlayerRow | undefined>> {
    return this.byDigests(accounts.map(hashOf))
  }

  byDigests(digests: ReadonlyArray<string>): Stored<ReadonlyArray<PlayerRow | undefined>> {
    return Effect.map(
      this.select(sql`cluster = ${this.cluster} AND digest IN (${joined(digests)})`),
      (rows) => digests.map((one) => rows.find((row) => row.digest === one))
    )
  }

  aliasesAmong(accounts: ReadonlyArray<string>): Stored<ReadonlySet<string>> {
    const pages = Effect.forEach(
      Arr.chunksOf(accounts, accountsPerRead),
      (some) =>
        this.database.read(sql`SELECT account FROM hostless_players
        WHERE cluster = ${this.cluster} AND digest IN (${joined(some.map(hashOf))}) AND successor IS NOT NULL`)
    )
    return Effect.map(pages, (rows) => new Set(rows.flat().map((row) => row["account"] as string)))
  }

  byPlayer(player: string): Stored<PlayerRow | undefined> {
    return Effect.map(this.select(sql`player = ${player} AND cluster = ${this.cluster}`), ([row]) => row)
  }

  byPlayers(players: ReadonlyArray<string>): Stored<ReadonlyArray<PlayerRow>> {
    return players.length === 0 ? Effect.succeed([]) : this.select(sql`player IN (${joined(players)})`)
  }

  aliasesOf({ player }: PlayerRow): Stored<ReadonlyArray<PlayerRow>> {
    return this.select(sql`successor = ${player} ORDER BY player`)
  }

  /** The rows after this digest, with the names that leaderboards show. */
  page(after: string, limit: number): Stored<ReadonlyArray<PlayerRow & { readonly shownName: string }>> {
    return this.database.read(sql`
      SELECT ${columns}, coalesce(${this.notes.of("name", sql`own.player`)}, name) AS "shownName"
      FROM hostless_players AS own WHERE cluster = ${this.cluster} AND digest > ${after}
      ORDER BY digest LIMIT ${limit}`) as Stored<never>
  }

  /** The account of any player who has saved data or a rating. */
  anyWithData(): Stored<string | null> {
    return Effect.map(
      this.select(sql`cluster = ${this.cluster} AND (saved IS NOT NULL OR mu IS NOT NULL) LIMIT 1`),
      ([row]) => row?.account ?? null
    )
  }

  /** The guests who have signed in to this account. */
  guestsOf(account: string): Stored<ReadonlyArray<string>> {
    return Effect.map(
      this.select(sql`successor = (
        SELECT player FROM hostless_players WHERE cluster = ${this.cluster} AND digest = ${hashOf(account)}
      )`),
      (guests) => guests.map((guest) => guest.account)
    )
  }

  /** Null for an unused key. Read the rows first. A key that is recorded after this call has then changed a revision. */
  outcomeOf(players: ReadonlyArray<string>, key: string): Stored<KeyOutcome | null> {
    const isKey = sql`player IN (${joined(players)}) AND key = ${hashOf(key)}`
    return Effect.map(
      this.database.read(sql`SELECT NULL AS refusal FROM hostless_settled WHERE ${isKey}
        UNION ALL SELECT reason FROM hostless_refused WHERE ${isKey}`),
      ([row]) => row === undefined ? null : { refusal: row["refusal"] as string | null }
    )
  }

  /** Those of the keys that have been applied to one of the players. */
  applied(players: ReadonlyArray<string>, keys: ReadonlyArray<string>): Stored<ReadonlyArray<string>> {
    return keys.length === 0 ? Effect.succeed([]) : Effect.map(
      this.database.read(
        sql`SELECT key FROM hostless_settled WHERE player IN (${joined(players)}) AND key IN (${
          joined(keys.map(hashOf))
        })`
      ),
      (rows) => keys.filter((key) => rows.some((row) => row["key"] === hashOf(key)))
    )
  }

  /** Records that the key was refused, under the new `revision`. Returns false, and records nothing, if the row has changed. */
  refuse({ player, revision: read }: PlayerRow, key: string, reason: string, revision: string): Stored<boolean> {
    const hasWon = hasRevision(player, revision)
    return Effect.map(
      this.database.write([
        sql`UPDATE hostless_players SET unused_since = NULL, revision = ${revision}
          WHERE player = ${player} AND revision = ${read}`,
        sql`INSERT INTO hostless_refused SELECT ${player}, ${
          hashOf(key)
        }, ${reason} WHERE ${hasWon} ON CONFLICT DO NOTHING`,
        sql`SELECT 1 WHERE ${hasWon}`
      ]),
      ({ length }) => length > 0
    )
  }

  /** Returns the account's row, which is this one unless it has one already. */
  add(row: PlayerRow): Stored<PlayerRow | undefined> {
    const stored =
      sql`SELECT ${columns} FROM hostless_players WHERE cluster = ${this.cluster} AND digest = ${row.digest}`
    return Effect.map(this.database.write([this.inserting(row), stored]), (rows) => asRows(rows)[0])
  }

  /**
   * Stores all changes under the new `revision`. Returns false, and stores none, if a row has changed or is gone. `more` adds
   * statements, which must depend on the condition that it gets.
   */
  commit(
    changes: readonly [Change, ...Array<Change>],
    revision: string,
    more: (hasWon: Statement) => ReadonlyArray<Statement> = () => []
  ): Stored<boolean> {
    const isUnchanged = joined(changes.map(({ row }) => hasRevision(row.player, row.revision)), " AND ")
    const hasWon = hasRevision(changes[0].row.player, revision)
    // Each later statement takes a new snapshot, and so sees what the last holder of these locks has written.
    const locks = locking(changes.map(({ row }) => row.player))
    const writes = changes.flatMap(({ entries, key, row }, at) => [
      sql`UPDATE hostless_players SET name = ${row.name}, saved = ${row.saved}, format = ${row.format}, mu = ${row.mu},
        sigma = ${row.sigma}, boards = ${row.boards}, successor = ${row.successor}, guest = ${row.guest},
        unused_since = ${row.unusedSinceMs}, revision = ${revision}
        WHERE player = ${row.player} AND ${at === 0 ? isUnchanged : hasWon}`,
      ...entries === undefined ? [] : [sql`DELETE FROM hostless_scores WHERE player = ${row.player} AND ${hasWon}`],
      ...this.listing(row.player, entries, hasWon),
      ...key === undefined ? [] : [this.recording(row.player, hashOf(key), hasWon)]
    ])
    return Effect.map(
      this.database.write([...locks, ...writes, ...more(hasWon), sql`SELECT 1 WHERE ${hasWon}`]),
      ({ length }) => length > 0
    )
  }

  /** The statement that hands a guest's own aliases on, so that every alias points at its player directly. */
  passingAliases(from: string, to: string, revision: string, condition: Statement): Statement {
    return sql`UPDATE hostless_players SET successor = ${to}, revision = ${revision} WHERE successor = ${from} AND ${condition}`
  }

  /** Deletes the player, and the guests who have signed in to that account. */
  erase(account: string): Stored<void> {
    return Effect.flatMap(this.byAccounts([account]), ([row]) => {
      if (row === undefined) return Effect.void
      const all = sql`SELECT player FROM hostless_players WHERE player = ${row.player} OR successor = ${row.player}`
      return Effect.asVoid(this.database.write(this.deleting(all), true))
    })
  }

  /** Deletes some of the guests who have not played since then, and returns whether there may be more. */
  deleteUnused(sinceMs: number): Stored<boolean> {
    const isUnused = sql`cluster = ${this.cluster} AND unused_since < ${sinceMs} AND successor IS NULL`
    return Effect.gen(this, function*() {
      const rows = yield* this.select(sql`${isUnused} LIMIT ${deletedAtOnce}`)
      if (rows.length === 0) return false
      const players = joined(rows.map(({ player }) => player))
      yield* this.database.write([sql`DELETE FROM hostless_players WHERE player IN (${players}) AND ${isUnused}`])
      return rows.length === deletedAtOnce
    })
  }

  /** The statements that put a restored player in the place of an account that has nothing saved. */
  replacing({ entries, row }: Change): ReadonlyArray<Statement> {
    return [
      sql`DELETE FROM hostless_players
        WHERE cluster = ${this.cluster} AND digest = ${row.digest} AND saved IS NULL AND mu IS NULL`,
      ...this.listing(row.player, entries, sql`true`),
      this.inserting(row)
    ]
  }

  /** The statements that delete the keys of a player who was not restored after all. */
  forgettingKeys(player: string): ReadonlyArray<Statement> {
    return [
      sql`DELETE FROM hostless_settled WHERE player = ${player}`,
      sql`DELETE FROM hostless_refused WHERE player = ${player}`
    ]
  }

  private select(condition: Statement): Stored<ReadonlyArray<PlayerRow>> {
    return Effect.map(this.database.read(sql`SELECT ${columns} FROM hostless_players WHERE ${condition}`), asRows)
  }

  private inserting(row: PlayerRow): Statement {
    return sql`INSERT INTO hostless_players VALUES (${row.player}, ${this.cluster}, ${row.digest}, ${row.account},
      ${row.name}, ${row.saved}, ${row.format}, ${row.mu}, ${row.sigma}, ${row.boards}, ${row.successor}, ${row.guest},
      ${row.unusedSinceMs}, ${row.revision}) ON CONFLICT DO NOTHING`
  }

  private listing(player: string, entries: Change["entries"], condition: Statement): ReadonlyArray<Statement> {
    return entries === undefined ? [] : [
      ...entries.scores.map((
        [board, score]
      ) => sql`INSERT INTO hostless_scores SELECT ${player}, ${this.cluster}, ${board}, ${score}, ${isSampled(player)}
          WHERE ${condition} ON CONFLICT DO NOTHING`),
      this.notes.markingStale(player, entries.scoring, condition)
    ]
  }

  private recording(player: string, hash: string, condition: Statement): Statement {
    return sql`INSERT INTO hostless_settled SELECT ${player}, ${hash} WHERE ${condition} ON CONFLICT DO NOTHING`
  }

  /** The first statement waits for writes that are under way, and makes later ones fail. */
  private deleting(players: Statement): ReadonlyArray<Statement> {
    return [
      sql`UPDATE hostless_players SET revision = '' WHERE player IN (${players})`,
      sql`DELETE FROM hostless_scores WHERE player IN (${players})`,
      sql`DELETE FROM hostless_settled WHERE player IN (${players})`,
      sql`DELETE FROM hostless_refused WHERE player IN (${players})`,
      this.notes.deleting(players),
      sql`DELETE FROM hostless_players WHERE player IN (${players})`
    ]
  }
}
