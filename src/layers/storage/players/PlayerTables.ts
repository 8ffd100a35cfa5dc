/**
 * Reads and writes players' rows. A write is a compare-and-set that travels in one message, so no lock waits for a server, and
 * a conflict is no error that PostgreSQL would log with the row.
 */
import { Effect } from "effect"
import { digest } from "../../../core/room/SeatTokens.ts"
import { joined, sql, type SqlRows, type Statement } from "../../../core/storage/Sql.ts"
import type { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import { type PlayerDatabaseService, valuesMax } from "../../../services/storage/PlayerDatabase.ts"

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
  /** Set for a guest who has signed in: the player who gets their results. */
  readonly successor: string | null
  /** The guest who has last signed in to this account. */
  readonly guest: string | null
  /** Set for a guest who has never played. */
  readonly unusedSinceMs: number | null
  readonly revision: string
}

export type Scores = ReadonlyArray<readonly [board: string, score: number]>

/** `row` has the revision that was read. */
export interface Change {
  readonly row: PlayerRow
  readonly scores: Scores
  /** Recorded in the same transaction. */
  readonly key?: string | undefined
}

/** A player as a backup holds them. */
export interface WholePlayer extends PlayerRow {
  readonly scores: Scores
  readonly keys: ReadonlyArray<string>
}

/** What became of a key. `refusal` is null if it has been applied. */
export interface KeyOutcome {
  readonly refusal: string | null
}

export const hashOf = (text: string): string => digest(text).slice(0, 32)

const columns = sql`player, digest, account, name, saved, format, mu, sigma, boards, successor, guest,
  unused_since AS "unusedSinceMs", revision`

const asRows = (rows: SqlRows): ReadonlyArray<PlayerRow> => rows as unknown as ReadonlyArray<PlayerRow>

const isSampled = (player: string): number => Number(player.startsWith("00"))

const hasRevision = (player: string, revision: string): Statement =>
  sql`EXISTS (SELECT 1 FROM hostless_players WHERE player = ${player} AND revision = ${revision})`

const deletedAtOnce = 256

export class PlayerTables {
  /** `cluster` is the game's name, a slash and the cluster's name. */
  constructor(readonly database: PlayerDatabaseService, readonly cluster: string) {}

  byAccounts(accounts: ReadonlyArray<string>): Stored<ReadonlyArray<PlayerRow | undefined>> {
    const digests = accounts.map(hashOf)
    return Effect.map(
      this.select(sql`cluster = ${this.cluster} AND digest IN (${joined(digests)})`),
      (rows) => digests.map((one) => rows.find((row) => row.digest === one))
    )
  }

  byPlayer(player: string): Stored<PlayerRow | undefined> {
    return Effect.map(this.select(sql`player = ${player} AND cluster = ${this.cluster}`), ([row]) => row)
  }

  bySuccessor(player: string): Stored<ReadonlyArray<PlayerRow>> {
    return this.select(sql`successor = ${player}`)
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

  /** Stores all changes under the new `revision`. Returns false, and stores none, if a row has changed or is gone. */
  commit(changes: readonly [Change, ...Array<Change>], revision: string): Stored<boolean> {
    const isUnchanged = joined(changes.map(({ row }) => hasRevision(row.player, row.revision)), " AND ")
    const hasWon = hasRevision(changes[0].row.player, revision)
    // Each later statement takes a new snapshot, and so sees what the last holder of these locks has written.
    const locks = changes.map(({ row }) => row.player).sort()
      .map((player) => sql`UPDATE hostless_players SET revision = revision WHERE player = ${player}`)
    const writes = changes.flatMap(({ key, row, scores }, at) => [
      sql`UPDATE hostless_players SET name = ${row.name}, saved = ${row.saved}, format = ${row.format}, mu = ${row.mu},
        sigma = ${row.sigma}, boards = ${row.boards}, successor = ${row.successor}, guest = ${row.guest},
        unused_since = ${row.unusedSinceMs}, revision = ${revision}
        WHERE player = ${row.player} AND ${at === 0 ? isUnchanged : hasWon}`,
      sql`DELETE FROM hostless_scores WHERE player = ${row.player} AND ${hasWon}`,
      ...this.listing(row.player, scores, hasWon),
      ...key === undefined ? [] : [this.recording(row.player, hashOf(key), hasWon)]
    ])
    return Effect.map(
      this.database.write([...locks, ...writes, sql`SELECT 1 WHERE ${hasWon}`]),
      ({ length }) => length > 0
    )
  }

  /** Deletes the player, and the guests who have signed in to that account. */
  erase(player: string): Stored<void> {
    const all = sql`SELECT player FROM hostless_players WHERE player = ${player} OR successor = ${player}`
    return Effect.asVoid(this.database.write(this.deleting(all), true))
  }

  /** Deletes some of the guests who have not played since then, and returns whether there may be more. */
  deleteUnused(sinceMs: number): Stored<boolean> {
    const isUnused = sql`cluster = ${this.cluster} AND unused_since < ${sinceMs}`
    return Effect.gen(this, function*() {
      const rows = yield* this.select(sql`${isUnused} LIMIT ${deletedAtOnce}`)
      if (rows.length === 0) return false
      const players = joined(rows.map(({ player }) => player))
      yield* this.database.write([sql`DELETE FROM hostless_players WHERE player IN (${players}) AND ${isUnused}`])
      return rows.length === deletedAtOnce
    })
  }

  /** One statement reads each player together with their keys, so that the two agree. */
  page(after: string, limit: number): Stored<ReadonlyArray<WholePlayer>> {
    const statement = sql`
      SELECT ${columns}, (SELECT string_agg(key, ' ') FROM hostless_settled WHERE player = own.player) AS keys
      FROM hostless_players AS own WHERE cluster = ${this.cluster} AND digest > ${after} ORDER BY digest LIMIT ${limit}`
    return Effect.map(
      this.database.read(statement),
      (rows) =>
        rows.map((row) => ({
          ...asRows([row])[0]!,
          keys: (row["keys"] as string | null)?.split(" ") ?? [],
          scores: []
        }))
    )
  }

  /**
   * Adds the players whose accounts have nothing saved here, and returns the others. A player's row comes last, so a call that
   * was interrupted can be repeated.
   */
  restore(players: ReadonlyArray<WholePlayer>): Stored<ReadonlyArray<WholePlayer>> {
    return Effect.gen(this, function*() {
      if (players.length === 0) return []
      const found = yield* this.select(
        sql`cluster = ${this.cluster} AND digest IN (${joined(players.map((one) => one.digest))})`
      )
      const known = new Map(found.map((row) => [row.digest, row]))
      const missing = players.filter((one) => known.get(one.digest)?.player !== one.player)
      const isTaken = (one: WholePlayer): boolean => (known.get(one.digest)?.saved ?? known.get(one.digest)?.mu) != null
      const statements = missing.flatMap((one) =>
        isTaken(one) ? [] : [
          ...one.keys.map((key) => this.recording(one.player, key, sql`true`)),
          sql`DELETE FROM hostless_players
          WHERE cluster = ${this.cluster} AND digest = ${one.digest} AND saved IS NULL AND mu IS NULL`,
          ...this.listing(one.player, one.scores, sql`true`),
          this.inserting(one)
        ]
      )
      let batch: Array<Statement> = []
      let values = 0
      for (const statement of statements) {
        if (values + statement.values.length > valuesMax) {
          yield* this.database.write(batch)
          batch = []
          values = 0
        }
        batch.push(statement)
        values += statement.values.length
      }
      if (batch.length > 0) yield* this.database.write(batch)
      return missing.filter(isTaken)
    })
  }

  private select(condition: Statement): Stored<ReadonlyArray<PlayerRow>> {
    return Effect.map(this.database.read(sql`SELECT ${columns} FROM hostless_players WHERE ${condition}`), asRows)
  }

  private inserting(row: PlayerRow): Statement {
    return sql`INSERT INTO hostless_players VALUES (${row.player}, ${this.cluster}, ${row.digest}, ${row.account},
      ${row.name}, ${row.saved}, ${row.format}, ${row.mu}, ${row.sigma}, ${row.boards}, ${row.successor}, ${row.guest},
      ${row.unusedSinceMs}, ${row.revision}) ON CONFLICT DO NOTHING`
  }

  private listing(player: string, scores: Scores, condition: Statement): ReadonlyArray<Statement> {
    return scores.map((
      [board, score]
    ) => sql`INSERT INTO hostless_scores SELECT ${player}, ${this.cluster}, ${board}, ${score}, ${isSampled(player)}
        WHERE ${condition} ON CONFLICT DO NOTHING`)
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
      sql`DELETE FROM hostless_players WHERE player IN (${players})`
    ]
  }
}
