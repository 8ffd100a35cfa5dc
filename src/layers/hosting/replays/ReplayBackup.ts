/**
 * Backs up and restores the replays. A replay's line has its row and its players, and the lines of its pieces follow it. A
 * large piece takes several lines, so that each fits into a message.
 */
import { Array as Arr, Effect, Either, Encoding, Schema } from "effect"
import { joined, sql, type SqlRows, type Statement } from "../../../core/storage/Sql.ts"
import { type BackupPage, emptyPage } from "../../../protocol/BackupCalls.ts"
import { toBase64 } from "../../../protocol/Bytes.ts"
import { Count } from "../../../protocol/Ids.ts"
import type { PageRequest, RestoredPage } from "../../../protocol/StorageCalls.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import type { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import type { ReplayDatabaseService } from "../../../services/storage/ReplayDatabase.ts"

type Read = ReplayDatabaseService["read"]

const partBytes = 256 * 1024
const pageBytes = 512 * 1024
const replaysPerPage = 100
const piecesPerRead = 2_000
/** PostgreSQL takes 1,664 values at once. */
const valuesMax = 800

const Text = Schema.NullOr(Schema.String)

const ReplayLine = Schema.Struct({
  hostlessReplay: Schema.Literal(1),
  id: Schema.String,
  room: Schema.String,
  format: Count,
  oldestVersion: Count,
  version: Count,
  bytes: Count,
  isCut: Count,
  expiresAtMs: Count,
  endedAtMs: Schema.NullOr(Count),
  ending: Schema.NullOr(Schema.Uint8ArrayFromBase64),
  players: Schema.Array(Schema.Struct({ seat: Count, name: Schema.String, account: Text, pass: Text }))
})
export type ReplayLine = typeof ReplayLine.Type

/** `offset` is the position of `bytes` in the piece, whose whole size is `length`. */
const PieceLine = Schema.Struct({
  hostlessPiece: Schema.Literal(1),
  id: Schema.String,
  seq: Count,
  tick: Count,
  lastTick: Count,
  after: Schema.NullOr(Count),
  version: Count,
  length: Count,
  offset: Count,
  bytes: Schema.Uint8ArrayFromBase64
})
export type PieceLine = typeof PieceLine.Type

export const lineIn = Schema.decodeEither(Schema.parseJson(Schema.Union(ReplayLine, PieceLine)))

const numberOrNull = (value: unknown): number | null => value === null ? null : Number(value)

const replayLineOf = (row: SqlRows[number], players: SqlRows): string =>
  JSON.stringify(
    {
      hostlessReplay: 1,
      id: row["id"] as string,
      room: row["room"] as string,
      format: Number(row["format"]),
      oldestVersion: Number(row["oldest_version"]),
      version: Number(row["version"]),
      bytes: Number(row["bytes"]),
      isCut: Number(row["is_cut"]),
      expiresAtMs: Number(row["expires_ms"]),
      endedAtMs: numberOrNull(row["ended_ms"]),
      ending: row["ending"] === null ? null : Encoding.encodeBase64(row["ending"] as Uint8Array),
      players: players as unknown as ReplayLine["players"]
    } satisfies typeof ReplayLine.Encoded
  )

const pieceLinesOf = (row: SqlRows[number]): ReadonlyArray<string> => {
  const bytes = row["bytes"] as Uint8Array
  return Arr.makeBy(Math.ceil(bytes.length / partBytes), (part) =>
    JSON.stringify(
      {
        hostlessPiece: 1,
        id: row["id"] as string,
        seq: Number(row["seq"]),
        tick: Number(row["tick"]),
        lastTick: Number(row["last_tick"]),
        after: numberOrNull(row["base"]),
        version: Number(row["version"]),
        length: bytes.length,
        offset: part * partBytes,
        bytes: toBase64(bytes.subarray(part * partBytes, (part + 1) * partBytes))
      } satisfies typeof PieceLine.Encoded
    ))
}

/** Up to `limit` pieces after `seq`, and fewer if they would fill a page. */
const piecesAfter = (id: string, seq: number, limit: number): Statement => sql`
    SELECT * FROM hostless_replay_pieces WHERE id = ${id} AND seq > ${seq} AND seq <= (
      SELECT max(seq) FROM (
        SELECT seq, sum(size) OVER (ORDER BY seq) - size AS earlier FROM (
          SELECT seq, length(bytes) AS size FROM hostless_replay_pieces WHERE id = ${id} AND seq > ${seq}
          ORDER BY seq LIMIT ${limit}
        ) AS sizes
      ) AS sums WHERE earlier < ${pageBytes}
    ) ORDER BY seq`

/** A cursor is a replay's id, followed by the `seq` of its last saved piece unless the replay is complete. */
export const page = Effect.fnUntraced(function*(
  read: Read,
  cluster: string,
  { after, purpose }: PageRequest,
  nowMs: number
): Effect.fn.Return<BackupPage, ClusterStorageError> {
  const isKept = sql`cluster = ${cluster} AND is_deleted = 0 AND expires_ms > ${nowMs}`
  if (purpose === "backup") {
    const [row] = yield* read(sql`SELECT count(*) AS count FROM hostless_replays WHERE ${isKept}`)
    return { ...emptyPage, leftOut: { replays: Number(row?.["count"] ?? 0) } }
  }
  const [lastId = "", lastSeq] = after?.split(" ") ?? []
  const isNext = lastSeq === undefined ? sql`id > ${lastId}` : sql`id >= ${lastId}`
  const rows = yield* read(
    sql`SELECT * FROM hostless_replays WHERE ${isKept} AND ${isNext} ORDER BY id LIMIT ${replaysPerPage}`
  )
  const lines: Array<string> = []
  let bytes = 0
  for (const row of rows) {
    const id = row["id"] as string
    let seq = id === lastId ? Number(lastSeq) : -1
    if (id !== lastId) {
      const players = sql`SELECT seat, name, account, pass FROM hostless_replay_players WHERE id = ${id} ORDER BY seat`
      lines.push(replayLineOf(row, yield* read(players)))
    }
    for (;;) {
      const pieces = yield* read(piecesAfter(id, seq, purpose === "rehearsal" ? 1 : piecesPerRead))
      for (const line of pieces.flatMap(pieceLinesOf)) {
        lines.push(line)
        bytes += line.length
      }
      if (pieces.length === 0 || purpose === "rehearsal") break
      seq = Number(pieces.at(-1)!["seq"])
      if (bytes >= pageBytes) return { ...emptyPage, lines, next: `${id} ${seq}` }
    }
    if (bytes >= pageBytes) return { ...emptyPage, lines, next: id }
  }
  return { ...emptyPage, lines, next: rows.length < replaysPerPage ? null : rows.at(-1)!["id"] as string }
})

/** The epoch is 0, so that the new storage's first host may continue the replay of a running match. */
const insertionsOf = (cluster: string, line: ReplayLine | PieceLine): ReadonlyArray<Statement> => {
  const { id, version } = line
  if ("hostlessPiece" in line) {
    const values = [id, line.seq, line.tick, line.lastTick, line.after, version, line.bytes]
    return [sql`INSERT INTO hostless_replay_pieces VALUES (${joined(values)}) ON CONFLICT DO NOTHING`]
  }
  const { bytes, endedAtMs, ending, expiresAtMs, format, isCut, oldestVersion, room } = line
  const values = [id, cluster, room, format, oldestVersion, version, 0, bytes, isCut, 0, expiresAtMs]
  return [
    sql`INSERT INTO hostless_replays VALUES (${joined([...values, endedAtMs, ending])}) ON CONFLICT DO NOTHING`,
    ...line.players.map(({ account, name, pass, seat }) =>
      sql`INSERT INTO hostless_replay_players VALUES (${
        joined([id, seat, name, account, pass])
      }) ON CONFLICT DO NOTHING`
    )
  ]
}

/** Adds a later part to a large piece, unless the piece has it already. */
const append = Effect.fnUntraced(function*(database: ReplayDatabaseService, { bytes, id, offset, seq }: PieceLine) {
  const isPiece = sql`id = ${id} AND seq = ${seq} AND length(bytes) = ${offset}`
  const [start] = yield* database.read(sql`SELECT bytes FROM hostless_replay_pieces WHERE ${isPiece}`)
  if (start === undefined) return
  const longer = new Uint8Array(offset + bytes.length)
  longer.set(start["bytes"] as Uint8Array)
  longer.set(bytes, offset)
  yield* database.write([sql`UPDATE hostless_replay_pieces SET bytes = ${longer} WHERE ${isPiece}`])
})

const parse = (lines: ReadonlyArray<string>): Effect.Effect<ReadonlyArray<ReplayLine | PieceLine>, RoomsError> =>
  Either.mapLeft(
    Either.all(lines.map((line) => lineIn(line))),
    () => new RoomsError({ reason: "invalid", detail: "A replay of the backup cannot be read." })
  )

const replaysIn = (lines: ReadonlyArray<ReplayLine | PieceLine>): ReadonlyArray<ReplayLine> =>
  lines.filter((line) => "hostlessReplay" in line)

/** The answer of servers that keep no replays. */
export const skip = (lines: ReadonlyArray<string>): Effect.Effect<RestoredPage, RoomsError> =>
  Effect.map(parse(lines), (parsed) => (
    { restored: 0, others: replaysIn(parsed).map(({ id }) => ({ id, result: "unkept" })) }
  ))

/** A call that was interrupted can be repeated. */
export const restore = Effect.fnUntraced(function*(
  database: ReplayDatabaseService,
  cluster: string,
  lines: ReadonlyArray<string>
): Effect.fn.Return<RestoredPage, ClusterStorageError | RoomsError> {
  const parsed = yield* parse(lines)
  if ((yield* database.spareBytes) < 0) {
    return yield* new RoomsError({ reason: "conflict", detail: "The server's disk is too full for the replays." })
  }

  const deleted = new Set<unknown>()
  for (const ids of Arr.chunksOf(new Set(parsed.map(({ id }) => id)), valuesMax)) {
    const found = yield* database.read(
      sql`SELECT id, cluster, is_deleted FROM hostless_replays WHERE id IN (${joined(ids)})`
    )
    const other = found.find((row) => row["cluster"] !== cluster)?.["cluster"]
    if (other !== undefined) {
      const detail = `This database already has the backup's replays, in "${other}". Restore into another database.`
      return yield* new RoomsError({ reason: "conflict", detail })
    }
    for (const row of found) if (Number(row["is_deleted"]) === 1) deleted.add(row["id"])
  }

  let batch: Array<Statement> = []
  const writeBatch = Effect.suspend(() => {
    const statements = batch
    batch = []
    return statements.length === 0 ? Effect.void : database.write(statements)
  })
  for (const line of parsed.filter(({ id }) => !deleted.has(id))) {
    if ("hostlessPiece" in line && line.offset > 0) {
      yield* Effect.zipRight(writeBatch, append(database, line))
      continue
    }
    const statements = insertionsOf(cluster, line)
    if ([...batch, ...statements].reduce((sum, { values }) => sum + values.length, 0) > valuesMax) yield* writeBatch
    batch.push(...statements)
  }
  yield* writeBatch
  // A write need not reach the disk, but a scrub takes it there.
  yield* database.scrub
  return { restored: replaysIn(parsed).filter(({ id }) => !deleted.has(id)).length, others: [] }
})
