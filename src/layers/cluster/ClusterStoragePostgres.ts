/**
 * `ClusterStorage` in PostgreSQL. The registry is one row, updated by compare-and-set. Every operation is a single
 * statement and no lock is tied to a connection, so a paused runner blocks nobody and a database restart loses nothing.
 */
import { Effect, Either, Layer, type Schema } from "effect"
import { apply, empty } from "../../core/standby/Registry.ts"
import { JournalRows, Registry } from "../../protocol/Registry.ts"
import { formats, tooNew, Versioned } from "../../protocol/StoredFormat.ts"
import { decoder, guard } from "../../protocol/Validation.ts"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import { ClusterStorage, ClusterStorageError, type ClusterStorageService } from "../../services/ClusterStorage.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { every, organ } from "../../services/Organs.ts"
import { isMissing } from "../sockets/Missing.ts"

export interface Options {
  /** `postgres://USER:PASSWORD@HOST:PORT/DATABASE`. The user needs permission to create tables. */
  readonly url: string
  /**
   * How long rooms keep running while the database is unreachable. See `ClusterStorage`.
   * @default 60_000
   */
  readonly outageMs?: number | undefined
}

const answerWithinMs = 2_000
const tidyEveryMs = 3_600_000

/** The SQLSTATE raised for tables from a newer release. The error's message is their format. */
const newerTables = "HL001"

/** Runs as one transaction, so it changes nothing if it refuses the tables. */
const tables = `
  SELECT pg_advisory_xact_lock(hashtext('hostless'));
  CREATE TABLE IF NOT EXISTS hostless_format (version integer NOT NULL);
  INSERT INTO hostless_format SELECT 1 WHERE NOT EXISTS (SELECT FROM hostless_format);
  DO $$ DECLARE stored integer := (SELECT max(version) FROM hostless_format); BEGIN
    IF stored > ${formats.postgres} THEN RAISE '%', stored USING ERRCODE = '${newerTables}'; END IF;
  END $$;
  CREATE TABLE IF NOT EXISTS hostless_registry (cluster text PRIMARY KEY, version bigint NOT NULL, registry jsonb NOT NULL);
  CREATE TABLE IF NOT EXISTS hostless_journal (
    cluster text, shard_group text, room text, epoch bigint, seq bigint, is_snapshot boolean,
    shard integer NOT NULL, bytes bytea NOT NULL, written timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (cluster, shard_group, room, epoch, seq, is_snapshot)
  )`

const statements = {
  registry: "SELECT CASE WHEN version <> $2 THEN registry END AS registry FROM hostless_registry WHERE cluster = $1",
  commit: `
    INSERT INTO hostless_registry AS kept
    SELECT $1, $2::bigint, $3::jsonb WHERE $2 = 1 OR EXISTS (SELECT FROM hostless_registry WHERE cluster = $1) ON CONFLICT (cluster)
    DO UPDATE SET version = $2, registry = $3 WHERE kept.version = $2 - 1 RETURNING version`,
  // FOR SHARE prevents a shard from changing owner between the epoch check and the commit.
  append: `
    WITH held AS MATERIALIZED (SELECT registry -> 'locks' -> $2::text AS locks FROM hostless_registry WHERE cluster = $1 FOR SHARE),
    fresh AS (
      SELECT given.* FROM held, unnest($3::text[], $4::bigint[], $5::bigint[], $6::boolean[], $7::integer[], $8::bytea[])
        AS given (room, epoch, seq, is_snapshot, shard, bytes)
      WHERE (locks -> shard ->> 'epoch')::bigint = epoch
    ),
    added AS (INSERT INTO hostless_journal SELECT $1, $2, * FROM fresh ON CONFLICT DO NOTHING),
    replaced AS (
      DELETE FROM hostless_journal AS kept USING fresh
      WHERE (cluster, shard_group) = ($1, $2) AND kept.room = ANY (ARRAY(SELECT room FROM fresh WHERE is_snapshot))
        AND kept.room = fresh.room AND fresh.is_snapshot AND (kept.epoch, kept.seq) < (fresh.epoch, fresh.seq)
    )
    SELECT count(*)::integer FROM fresh`,
  journal: `
    SELECT room, shard, epoch::float8, seq::float8, is_snapshot AS "isSnapshot", bytes FROM hostless_journal
    WHERE (cluster, shard_group, room) = ($1, $2, $3) ORDER BY epoch, seq, is_snapshot`,
  tidy: `
    DELETE FROM hostless_journal WHERE cluster = $1 AND (shard_group, room) IN (
      SELECT shard_group, room FROM hostless_journal WHERE cluster = $1 GROUP BY 1, 2 HAVING max(written) < now() - interval '30 days'
    )`
}

/**
 * SQLSTATE classes 28 (authentication), 3D (unknown database) and 42 (permission or schema) are fatal; other errors are
 * outages.
 */
const errorOf = (error: unknown): ClusterStorageError => {
  const { code = "", message } = error as NodeJS.ErrnoException
  const detail = code === newerTables ? tooNew("The PostgreSQL storage", Number(message), formats.postgres) : null
  if (detail !== null) return new ClusterStorageError({ reason: "refused", detail })
  return /^(?:28|3D|42)/.test(code)
    ? new ClusterStorageError({
      reason: "refused",
      detail: `PostgreSQL refused the request: ${message}. Fix the database or the address in --storage.`
    })
    : new ClusterStorageError({ reason: "away", detail: `PostgreSQL is not responding (${message || code})` })
}

const checked = <A, I>(schema: Schema.Schema<A, I>) => {
  const decode = decoder(schema)
  const detail =
    "The tables hostless_registry and hostless_journal contain data that this release cannot read. Use another --cluster."
  return (value: unknown) => Either.mapLeft(decode(value), () => new ClusterStorageError({ reason: "refused", detail }))
}
const [decodeRegistry, asRows, isVersioned] = [checked(Registry), checked(JournalRows), guard(Versioned)]

const asRegistry = (value: unknown): Either.Either<Registry, ClusterStorageError> => {
  const detail = tooNew("The cluster registry in PostgreSQL", isVersioned(value) ? value.format : 1, formats.registry)
  return detail === null ? decodeRegistry(value) : Either.left(new ClusterStorageError({ reason: "refused", detail }))
}

const connect = Effect.fnUntraced(function*(url: string) {
  const { default: pg } = yield* Effect.tryPromise({
    try: () => import("pg"),
    catch: (error) =>
      new ClusterStorageError({
        reason: "refused",
        detail: isMissing(error, "pg")
          ? `PostgreSQL storage needs the pg package. Run "npm install pg".`
          : String(error)
      })
  })
  const limits = {
    max: 6,
    connectionTimeoutMillis: answerWithinMs,
    query_timeout: answerWithinMs,
    idleTimeoutMillis: 0
  }
  return yield* Effect.acquireRelease(
    // The pool reconnects on demand, so errors on idle connections can be ignored.
    Effect.sync(() =>
      new pg.Pool({ connectionString: url, application_name: "hostless", allowExitOnIdle: true, ...limits }).on(
        "error",
        () => {}
      )
    ),
    (pool) => Effect.sync(() => void pool.end())
  )
})

/**
 * Requires the `pg` package. Fails if the database refuses access. If the database is merely unreachable, the layer
 * starts and callers retry.
 */
export const layer = ({ outageMs = 60_000, url }: Options) =>
  Layer.scoped(
    ClusterStorage,
    Effect.gen(function*() {
      const cluster = `${(yield* CurrentGame).name}/${(yield* ClusterConfig).cluster}`
      const pool = yield* connect(url)
      let hasTables = false
      const query = (name: keyof typeof statements, ...values: ReadonlyArray<unknown>) =>
        Effect.tryPromise({
          try: async (): Promise<ReadonlyArray<Record<string, unknown>>> => {
            hasTables ||= Boolean(await pool.query(tables))
            return (await pool.query({ name, text: statements[name], values: [cluster, ...values] })).rows
          },
          catch: errorOf
        })

      let last = empty
      const registry = Effect.gen(function*() {
        const before = last
        const [row] = yield* query("registry", before.version)
        return last = row === undefined ? empty : row["registry"] === null ? before : yield* asRegistry(row["registry"])
      })
      yield* Effect.catchIf(registry, ({ reason }) => reason === "away", () => Effect.void)
      // Reading the registry first ensures that the rooms of a newer release are never deleted.
      yield* organ("expired room cleanup", every(tidyEveryMs, Effect.ignore(Effect.zipRight(registry, query("tidy")))))

      return {
        outageMs,
        registry,
        commit: Effect.fnUntraced(function*(command) {
          // The cached registry is almost always current. Trying it first saves a round trip during a takeover.
          for (let before = last, isFresh = false;; isFresh = true) {
            const next = apply(before, command)
            const stored = { format: formats.registry, ...next }
            if (next === before ? isFresh : (yield* query("commit", next.version, stored)).length > 0) {
              return last = next
            }
            before = yield* registry
          }
        }),
        append: (group, rows) => {
          const columns = (["room", "epoch", "seq", "isSnapshot", "shard", "bytes"] as const).map((name) =>
            rows.map((row) => row[name])
          )
          return Effect.map(query("append", group, ...columns), ([row]) => row!["count"] === rows.length)
        },
        journal: (group, room) => Effect.flatMap(query("journal", group, room), asRows)
      } satisfies ClusterStorageService
    })
  )
