/**
 * The SQL of the replays, for SQLite and PostgreSQL alike.
 *
 * A replay's row names the version and the epoch of its writer, and a write that does not match them changes nothing. So a
 * deposed host cannot spoil it. A deleted replay keeps its row until it expires, because its match may still be recorded.
 */
import { Array as Arr, Effect } from "effect"
import type { Credentials } from "../../../core/storage/replays/ReplayReading.ts"
import type { Piece, ReplayPlayer, ReplayWrite } from "../../../core/storage/replays/ReplayRecorder.ts"
import { joined, type Piece as Part, sql, type SqlRows, type Statement } from "../../../core/storage/Sql.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { RoomId, SeatId } from "../../../protocol/Ids.ts"
import { replaysPerPage } from "../../../protocol/Limits.ts"
import { formats } from "../../../protocol/StoredFormat.ts"
import type { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import type { ReplayDatabaseService } from "../../../services/storage/ReplayDatabase.ts"

export const tableNames = ["hostless_replays", "hostless_replay_pieces", "hostless_replay_players"]

/** `base` is null for a piece that begins a chunk. `account` and `pass` are hashes. */
export const schema = `
  CREATE TABLE IF NOT EXISTS hostless_replays (
    id text PRIMARY KEY, cluster text NOT NULL, room text NOT NULL, format integer NOT NULL,
    oldest_version bigint NOT NULL, version bigint NOT NULL, epoch bigint NOT NULL, bytes bigint NOT NULL,
    is_cut integer NOT NULL DEFAULT 0, is_deleted integer NOT NULL DEFAULT 0,
    expires_ms bigint NOT NULL, ended_ms bigint, ending bytea
  );
  CREATE INDEX IF NOT EXISTS hostless_replays_by_room ON hostless_replays (cluster, room);
  CREATE INDEX IF NOT EXISTS hostless_replays_by_end ON hostless_replays (cluster, ended_ms, id);
  CREATE TABLE IF NOT EXISTS hostless_replay_pieces (
    id text NOT NULL, seq bigint NOT NULL, tick bigint NOT NULL, last_tick bigint NOT NULL, base bigint,
    version bigint NOT NULL, bytes bytea NOT NULL, PRIMARY KEY (id, seq)
  );
  CREATE INDEX IF NOT EXISTS hostless_replay_chunks ON hostless_replay_pieces (id, tick, seq) WHERE base IS NULL;
  CREATE TABLE IF NOT EXISTS hostless_replay_players (
    id text NOT NULL, seat integer NOT NULL, name text NOT NULL, account text, pass text, PRIMARY KEY (id, seat)
  );
  CREATE INDEX IF NOT EXISTS hostless_replay_accounts ON hostless_replay_players (account);
  CREATE INDEX IF NOT EXISTS hostless_replay_passes ON hostless_replay_players (pass)`

export interface StoredReplay {
  readonly id: string
  readonly room: RoomId
  readonly format: number
  readonly oldestVersion: number
  readonly version: number
  readonly bytes: number
  readonly isCut: boolean
  readonly expiresAtMs: number
  /** Both are null until its match has ended. */
  readonly endedAtMs: number | null
  readonly ending: Uint8Array | null
  readonly firstSeq: number
  readonly firstTick: number
  readonly lastTick: number
  readonly players: ReadonlyArray<ReplayPlayer>
}

export interface StoredPiece extends Piece {
  /** The version of the game that has recorded it. */
  readonly version: number
}

export interface Sized {
  readonly id: string
  readonly room: RoomId
  readonly bytes: number
}

export interface Retention {
  /** How long a replay is kept after its end, and an unfinished one after its last chunk has begun. */
  readonly keepMs: number
  readonly unfinishedMs: number
  readonly bytesMax: number
}

const numberOrNull = (value: unknown): number | null => value === null ? null : Number(value)

const replaysIn = (rows: SqlRows): ReadonlyArray<StoredReplay> =>
  Object.values(Arr.groupBy(rows, ({ id }) => id as string)).map((own): StoredReplay => {
    const row = own[0]!
    return {
      id: row["id"] as string,
      room: row["room"] as RoomId,
      format: Number(row["format"]),
      oldestVersion: Number(row["oldest_version"]),
      version: Number(row["version"]),
      bytes: Number(row["bytes"]),
      isCut: Number(row["is_cut"]) === 1,
      expiresAtMs: Number(row["expires_ms"]),
      endedAtMs: numberOrNull(row["ended_ms"]),
      ending: row["ending"] as Uint8Array | null,
      firstSeq: Number(row["first_seq"]),
      firstTick: Number(row["first_tick"]),
      lastTick: Number(row["last_tick"]),
      players: own.filter(({ seat }) => seat !== null).map(({ account, name, pass, seat }) => (
        { seat: Number(seat) as SeatId, name, account, pass } as ReplayPlayer
      ))
    }
  })

type Request<A> = Effect.Effect<A, ClusterStorageError>

export class ReplayTables {
  constructor(private readonly database: ReplayDatabaseService, private readonly cluster: string) {}

  /** Repeating it is harmless. */
  write(writes: ReadonlyArray<ReplayWrite>, version: number, nowMs: number, retention: Retention): Request<void> {
    const pieces = writes.flatMap(({ epoch, id, pieces: own }) =>
      own.map(({ after, bytes, lastTick, seq, tick }) =>
        sql`(${joined([id, epoch, seq, tick, lastTick, after, bytes])})`
      )
    )
    const players = writes.flatMap(({ epoch, id, players: own }) =>
      own.map(({ account, name, pass, seat }) => sql`(${joined([id, epoch, seat, name, account, pass])})`)
    )
    const isOpen = (id: Part, epoch: Part): Statement =>
      sql`id = ${id} AND version = ${version} AND epoch = ${epoch} AND ended_ms IS NULL AND is_deleted = 0`
    const isGivenOpen = isOpen(sql`given.column1`, sql`given.column2`)
    return this.database.write([
      ...writes.flatMap((write) => write.addedBytes === null ? [] : this.claim(write, version, nowMs, retention)),
      ...writes.flatMap(({ cuts, epoch, id, pieces: [first] }) =>
        !cuts || first === undefined ? [] : sql`
          DELETE FROM hostless_replay_pieces WHERE id = ${id} AND (seq >= ${first.seq} OR tick > ${first.tick})
            AND EXISTS (SELECT 1 FROM hostless_replays WHERE ${isOpen(id, epoch)})`
      ),
      ...pieces.length === 0 ? [] : [sql`
        INSERT INTO hostless_replay_pieces
        SELECT column1, column3, column4, column5, CAST(column6 AS bigint), ${version}, column7
        FROM (VALUES ${joined(pieces)}) AS given
        WHERE EXISTS (SELECT 1 FROM hostless_replays WHERE ${isGivenOpen} AND is_cut = 0)
        ON CONFLICT DO NOTHING`],
      ...players.length === 0 ? [] : [sql`
        INSERT INTO hostless_replay_players
        SELECT column1, column3, column4, column5, column6 FROM (VALUES ${joined(players)}) AS given
        WHERE EXISTS (SELECT 1 FROM hostless_replays WHERE ${isGivenOpen})
        ON CONFLICT (id, seat) DO UPDATE SET name = excluded.name, account = excluded.account, pass = excluded.pass`],
      ...writes.flatMap(({ ending, epoch, id }) =>
        ending === null ? [] : sql`
          UPDATE hostless_replays
          SET ended_ms = ${nowMs}, expires_ms = ${nowMs + retention.keepMs}, ending = ${encodeBody(ending, "msgpack")}
          WHERE ${isOpen(id, epoch)}`
      )
    ])
  }

  /** Null if there is none, or if it has expired or been deleted. */
  find(id: string, nowMs: number): Request<StoredReplay | null> {
    return Effect.map(this.select(sql`id = ${id}`, nowMs), ([found]) => found ?? null)
  }

  /** A page of the finished replays, newest first. Without a `holder`, it has everybody's. */
  list(
    holder: Credentials | null,
    after: { readonly endedAtMs: number; readonly id: string } | undefined,
    nowMs: number
  ): Request<ReadonlyArray<StoredReplay>> {
    const isHeld = holder === null ? sql`true` : sql`id IN (
      SELECT id FROM hostless_replay_players WHERE account IN (${joined([null, ...holder.accounts])})
      UNION SELECT id FROM hostless_replay_players WHERE pass IN (${joined([null, ...holder.passes])})
        ${holder.trustsAccounts ? sql`AND account IS NULL` : sql``}
    )`
    const isOlder = after === undefined ? sql`true` : sql`(ended_ms, id) < (${after.endedAtMs}, ${after.id})`
    return this.select(sql`ended_ms IS NOT NULL AND ${isHeld} AND ${isOlder}`, nowMs)
  }

  /** A chunk's pieces, followed by the first piece of the next chunk without its bytes. */
  chunk(id: string, at: { readonly tick: number } | { readonly seq: number }): Request<ReadonlyArray<StoredPiece>> {
    const starts = sql`SELECT seq FROM hostless_replay_pieces WHERE id = ${id} AND base IS NULL`
    const wanted = "tick" in at
      ? sql`${starts} AND tick <= ${at.tick} ORDER BY tick DESC, seq DESC LIMIT 1`
      : sql`${starts} AND seq <= ${at.seq} ORDER BY seq DESC LIMIT 1`
    const rows = this.database.read(sql`
      WITH chunk AS MATERIALIZED (SELECT coalesce((${wanted}), (${starts} ORDER BY seq LIMIT 1)) AS own),
      bounds AS MATERIALIZED (SELECT own, (${starts} AND seq > own ORDER BY seq LIMIT 1) AS later FROM chunk)
      SELECT seq, tick, last_tick, base, version,
        CASE WHEN seq = (SELECT later FROM bounds) THEN NULL ELSE bytes END AS bytes
      FROM hostless_replay_pieces
      WHERE id = ${id} AND seq >= (SELECT own FROM bounds)
        AND seq <= coalesce((SELECT later FROM bounds), ${Number.MAX_SAFE_INTEGER})
      ORDER BY seq`)
    return Effect.map(rows, (all) =>
      all.map((row): StoredPiece => ({
        seq: Number(row["seq"]),
        tick: Number(row["tick"]),
        lastTick: Number(row["last_tick"]),
        version: Number(row["version"]),
        after: numberOrNull(row["base"]),
        bytes: row["bytes"] as Uint8Array | null ?? new Uint8Array()
      })))
  }

  /** The replays in which this account has had a seat, or those of this room. `account` is a hash. */
  search(wanted: { readonly account: string } | { readonly room: RoomId }): Request<ReadonlyArray<Sized>> {
    return this.sized(
      "room" in wanted
        ? sql`room = ${wanted.room}`
        : sql`id IN (SELECT id FROM hostless_replay_players WHERE account = ${wanted.account})`
    )
  }

  /** Some of the replays that make way first: the oldest finished ones, and after those the running ones. */
  oldest(): Request<ReadonlyArray<Sized>> {
    return this.sized(sql`true ORDER BY ended_ms IS NULL, expires_ms LIMIT ${replaysPerPage}`)
  }

  totalBytes(): Request<number> {
    const rows = this.database.read(
      sql`SELECT sum(bytes) AS total FROM hostless_replays WHERE cluster = ${this.cluster}`
    )
    return Effect.map(rows, ([row]) => Number(row?.["total"] ?? 0))
  }

  /** Each replay has a transaction of its own, so that other writes come in between. */
  delete(replays: ReadonlyArray<Sized>): Request<void> {
    return Effect.forEach(
      replays,
      ({ id }) =>
        this.empty(
          id,
          sql`UPDATE hostless_replays SET is_deleted = 1, bytes = 0, room = '', ending = NULL WHERE id = ${id}`
        ),
      {
        discard: true
      }
    )
  }

  /** Deletes some of the expired replays, and returns how many. */
  deleteExpired(nowMs: number): Request<number> {
    const rows = this.database.read(sql`
      SELECT id FROM hostless_replays WHERE cluster = ${this.cluster} AND expires_ms <= ${nowMs} LIMIT ${replaysPerPage}`)
    const deleteOne = ({ id }: SqlRows[number]): Request<void> =>
      this.empty(id as string, sql`DELETE FROM hostless_replays WHERE id = ${id as string}`)
    return Effect.map(Effect.flatMap(rows, Effect.forEach(deleteOne)), ({ length }) => length)
  }

  private empty(id: string, header: Statement): Request<void> {
    return this.database.write([
      header,
      sql`DELETE FROM hostless_replay_pieces WHERE id = ${id}`,
      sql`DELETE FROM hostless_replay_players WHERE id = ${id}`
    ])
  }

  /** Makes this host the replay's writer, and counts its bytes. A match that continues after its recorded end is opened again. */
  private claim(write: ReplayWrite, version: number, nowMs: number, retention: Retention): ReadonlyArray<Statement> {
    const { addedBytes, epoch, id, isLate, room } = write
    const expiresAtMs = nowMs + retention.unfinishedMs
    const fits = sql`is_cut = 0 AND (bytes = 0 OR bytes + ${addedBytes} <= ${retention.bytesMax})`
    const create = sql`
      INSERT INTO hostless_replays (id, cluster, room, format, oldest_version, version, epoch, bytes, expires_ms)
      VALUES (${joined([id, this.cluster, room, formats.replays, version, version, epoch, 0, expiresAtMs])})
      ON CONFLICT DO NOTHING`
    const update = sql`
      UPDATE hostless_replays
      SET version = ${version}, epoch = ${epoch}, ended_ms = NULL, expires_ms = ${expiresAtMs},
        bytes = CASE WHEN ${fits} THEN bytes + ${addedBytes} ELSE bytes END, is_cut = CASE WHEN ${fits} THEN 0 ELSE 1 END
      WHERE id = ${id} AND is_deleted = 0 AND (version <> ${version} OR epoch <= ${epoch})
        AND ${isLate ? sql`ended_ms IS NULL` : sql`true`}`
    return isLate ? [update] : [create, update]
  }

  private sized(condition: Statement): Request<ReadonlyArray<Sized>> {
    const rows = this.database.read(
      sql`SELECT id, room, bytes FROM hostless_replays WHERE cluster = ${this.cluster} AND is_deleted = 0 AND ${condition}`
    )
    return Effect.map(rows, (all) => all.map(({ bytes, id, room }) => ({ id, room, bytes: Number(bytes) } as Sized)))
  }

  private select(condition: Statement, nowMs: number): Request<ReadonlyArray<StoredReplay>> {
    const pieces = sql`FROM hostless_replay_pieces AS piece WHERE piece.id = hostless_replays.id ORDER BY seq`
    const rows = this.database.read(sql`
      WITH found AS MATERIALIZED (
        SELECT *, (SELECT seq ${pieces} LIMIT 1) AS first_seq, (SELECT tick ${pieces} LIMIT 1) AS first_tick,
          (SELECT last_tick ${pieces} DESC LIMIT 1) AS last_tick
        FROM hostless_replays
        WHERE cluster = ${this.cluster} AND is_deleted = 0 AND expires_ms > ${nowMs} AND ${condition}
        ORDER BY ended_ms DESC, id DESC LIMIT ${replaysPerPage}
      )
      SELECT found.*, seat, name, account, pass FROM found LEFT JOIN hostless_replay_players USING (id)
      ORDER BY ended_ms DESC, id DESC, seat`)
    return Effect.map(rows, replaysIn)
  }
}
