/**
 * `ClusterStorage` in PostgreSQL: the registry is one row, changed by compare-and-set. Every operation is a single statement and no lock
 * belongs to a connection: so a runner that stands still holds nobody up, and a database that restarts has forgotten nothing.
 */
import { Effect, Either, Layer, type Schema } from "effect"
import { apply, empty } from "../../core/standby/Registry.ts"
import { JournalRows, Registry } from "../../protocol/Registry.ts"
import { decoder } from "../../protocol/Validation.ts"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import { ClusterStorage, ClusterStorageError, type ClusterStorageService } from "../../services/ClusterStorage.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { every, organ } from "../../services/Organs.ts"
import { isMissing } from "../sockets/Missing.ts"

export interface Options {
  /** `postgres://USER:PASSWORD@HOST:PORT/DATABASE`. The user must be allowed to create two tables. */
  readonly url: string
  /** As of `ClusterStorage`. Default: a minute. */
  readonly outageMs?: number | undefined
}

const answerWithinMs = 2_000
const tidyEveryMs = 3_600_000

const tables = `
  SELECT pg_advisory_xact_lock(hashtext('hostless'));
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
  // FOR SHARE: no lock changes hands between the look at its epoch and the commit.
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

/** By SQLSTATE: no such user or password, no such database, no such right or table. */
const errorOf = (error: unknown): ClusterStorageError => {
  const { code = "", message } = error as NodeJS.ErrnoException
  return /^(?:28|3D|42)/.test(code)
    ? new ClusterStorageError({
      reason: "refused",
      detail: `PostgreSQL says: ${message}. See to that, or to the address in --storage.`
    })
    : new ClusterStorageError({ reason: "away", detail: `PostgreSQL does not answer (${message || code})` })
}

const checked = <A, I>(schema: Schema.Schema<A, I>) => {
  const decode = decoder(schema)
  const detail =
    "The tables hostless_registry and hostless_journal hold what this release cannot read. Name another --cluster."
  return (value: unknown) => Either.mapLeft(decode(value), () => new ClusterStorageError({ reason: "refused", detail }))
}
const [asRegistry, asRows] = [checked(Registry), checked(JournalRows)]

const connect = Effect.fnUntraced(function*(url: string) {
  const { default: pg } = yield* Effect.tryPromise({
    try: () => import("pg"),
    catch: (error) =>
      new ClusterStorageError({
        reason: "refused",
        detail: isMissing(error, "pg")
          ? `Nothing here speaks with PostgreSQL yet: "npm install pg" brings what does.`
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
    // A connection that ends while it is idle is made anew when it is needed.
    Effect.sync(() =>
      new pg.Pool({ connectionString: url, application_name: "hostless", allowExitOnIdle: true, ...limits }).on(
        "error",
        () => {}
      )
    ),
    (pool) => Effect.sync(() => void pool.end())
  )
})

/** Needs the package `pg`. Fails where the database refuses; one that is not there yet is waited for by whoever uses it. */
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
      yield* organ("the removal of old rooms", every(tidyEveryMs, Effect.ignore(query("tidy"))))

      return {
        outageMs,
        registry,
        commit: Effect.fnUntraced(function*(command) {
          // What was read last is nearly always the newest: that saves a takeover one round trip.
          for (let before = last, isFresh = false;; isFresh = true) {
            const next = apply(before, command)
            if (next === before ? isFresh : (yield* query("commit", next.version, next)).length > 0) return last = next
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
