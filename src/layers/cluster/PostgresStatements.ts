/**
 * The SQL of the cluster storage. Each entry runs as one transaction; see `PostgresPool`.
 *
 * **Fencing.** A shard's epoch must not change between a journal write's check and its commit. So the write holds a
 * shared advisory lock on each of its shards, and a registry change holds an exclusive one on each shard whose epoch it
 * changes. The check is a later statement than the lock, so it sees any change that it waited for. Unlike row locks,
 * these locks are granted in order of arrival, so a stream of writes cannot starve a takeover.
 *
 * **Stuck commits.** No timeout applies to a commit that waits for a synchronous replica, and cancelling it would
 * publish data that the replica lacks. Instead, each runner's journal writes queue behind one lock, and registry changes
 * behind their row. Only the first is stuck, and the rest time out.
 */
import { locksOf } from "../../core/standby/Registry.ts"
import type { JournalRow, Registry } from "../../protocol/Registry.ts"
import { formats } from "../../protocol/StoredFormat.ts"

export const roomsPerCleanup = 200
export const keptDays = 30

export const findTables = `
  SELECT to_regclass('hostless_format') IS NOT NULL AS "hasFormat",
    to_regclass('hostless_registry') IS NOT NULL AND to_regclass('hostless_journal') IS NOT NULL AS "hasData"`

export const readFormat = "SELECT max(version) AS version FROM hostless_format"

export const createTables = `
  SELECT pg_advisory_xact_lock(hashtext('hostless'));
  CREATE TABLE IF NOT EXISTS hostless_format (version integer NOT NULL);
  INSERT INTO hostless_format SELECT ${formats.postgres} WHERE NOT EXISTS (SELECT FROM hostless_format);
  CREATE TABLE IF NOT EXISTS hostless_registry (cluster text PRIMARY KEY, version bigint NOT NULL, registry jsonb NOT NULL);
  CREATE TABLE IF NOT EXISTS hostless_journal (
    cluster text, shard_group text, room text, epoch bigint, seq bigint, is_snapshot boolean,
    shard integer NOT NULL, bytes bytea NOT NULL, written timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (cluster, shard_group, room, epoch, seq, is_snapshot)
  )`

export const missingPrivileges = `
  SELECT privilege || ' on ' || name AS missing
  FROM (VALUES ('hostless_registry', 'UPDATE'), ('hostless_journal', 'DELETE')) AS needed (name, own),
    unnest(ARRAY['SELECT', 'INSERT', own]) AS privilege
  WHERE NOT has_table_privilege(name, privilege)`

/** The statements of one runner. `quote` makes a string literal, and `runner` is unique to this process. */
export const statementsOf = (quote: (text: string) => string, clusterName: string, runner: string) => {
  const cluster = quote(clusterName)
  const queue = `SELECT pg_advisory_xact_lock(hashtextextended(${quote(runner)}, 0));`
  /** Locks are taken in ascending order, which rules out deadlocks. */
  const lock = (how: string, group: string, shards: ReadonlyArray<number>): string => `
    SELECT ${how}(hashtext(${quote(`${clusterName}/${group}`)}), shard)
    FROM unnest(ARRAY[${[...new Set(shards)].sort((a, b) => a - b).join()}]::integer[]) AS shard;`

  return {
    /** The registry, or null in its place if it still has this version. */
    registry: (version: number): string => `
      SELECT CASE WHEN version <> ${version} THEN registry END AS registry FROM hostless_registry WHERE cluster = ${cluster}`,

    /** Returns a row if the registry was still `before`. */
    commit: (before: Registry, next: Registry): string => {
      const fences = Object.keys({ ...before.locks, ...next.locks }).sort().map((group) => {
        const changed = locksOf(before, group).flatMap((held, shard) =>
          held?.epoch === locksOf(next, group)[shard]?.epoch ? [] : [shard]
        )
        return changed.length === 0 ? "" : lock("pg_advisory_xact_lock", group, changed)
      })
      return `${fences.join("")}
        SELECT set_config('synchronous_commit', 'on', true) WHERE current_setting('synchronous_commit') = 'off';
        INSERT INTO hostless_registry AS kept
        SELECT ${cluster}, ${next.version}, ${quote(JSON.stringify({ format: formats.registry, ...next }))}::jsonb
        WHERE ${next.version} = 1 OR EXISTS (SELECT FROM hostless_registry WHERE cluster = ${cluster})
        ON CONFLICT (cluster) DO UPDATE SET version = excluded.version, registry = excluded.registry
        WHERE kept.version = excluded.version - 1 RETURNING version`
    },

    /** Returns the `count` of rows that were not fenced off. */
    append: (group: string, rows: ReadonlyArray<JournalRow>): string => {
      const column = (type: string, of: (row: JournalRow) => string | number | boolean): string =>
        `ARRAY[${rows.map(of).join()}]::${type}[]`
      const columns = [
        column("text", ({ room }) => quote(room)),
        column("bigint", ({ epoch }) => epoch),
        column("bigint", ({ seq }) => seq),
        column("boolean", ({ isSnapshot }) => isSnapshot),
        column("integer", ({ shard }) => shard),
        column("bytea", ({ bytes }) => `decode('${Buffer.from(bytes).toString("base64")}', 'base64')`)
      ]
      return `${queue}${lock("pg_advisory_xact_lock_shared", group, rows.map(({ shard }) => shard))}
        WITH held AS MATERIALIZED (
          SELECT registry -> 'locks' -> ${quote(group)}::text AS locks FROM hostless_registry WHERE cluster = ${cluster}
        ),
        fresh AS (
          SELECT given.* FROM held, unnest(${columns.join()}) AS given (room, epoch, seq, is_snapshot, shard, bytes)
          WHERE (locks -> shard ->> 'epoch')::bigint = epoch
        ),
        added AS (INSERT INTO hostless_journal SELECT ${cluster}, ${quote(group)}, * FROM fresh ON CONFLICT DO NOTHING),
        replaced AS (
          DELETE FROM hostless_journal AS kept USING fresh
          WHERE (cluster, shard_group) = (${cluster}, ${quote(group)})
            AND kept.room = ANY (ARRAY(SELECT room FROM fresh WHERE is_snapshot))
            AND kept.room = fresh.room AND fresh.is_snapshot AND (kept.epoch, kept.seq) < (fresh.epoch, fresh.seq)
        )
        SELECT count(*)::integer FROM fresh`
    },

    journal: (group: string, room: string): string => `
      SELECT room, shard, epoch::float8, seq::float8, is_snapshot AS "isSnapshot", bytes FROM hostless_journal
      WHERE (cluster, shard_group, room) = (${cluster}, ${quote(group)}, ${
      quote(room)
    }) ORDER BY epoch, seq, is_snapshot`,

    /** Needs the privileges and locks of a registry change. It commits asynchronously, to release the row at once. */
    probeRegistry: `
      SET LOCAL synchronous_commit = off;
      INSERT INTO hostless_registry SELECT * FROM hostless_registry WHERE false;
      SELECT FROM hostless_registry WHERE cluster = ${cluster} FOR NO KEY UPDATE`,

    /** A real write, which has to reach the disk and the synchronous replicas, but which nobody ever sees. */
    probeJournal: `${queue}
      INSERT INTO hostless_journal VALUES (${cluster}, '', ${quote(runner)}, 0, 0, false, 0, '');
      DELETE FROM hostless_journal WHERE (cluster, shard_group, room) = (${cluster}, '', ${quote(runner)})`,

    /** Deletes some expired rooms and returns their `count`. Does nothing while another runner is doing so. */
    cleanUp: `
      WITH expired AS MATERIALIZED (
        SELECT shard_group, room FROM hostless_journal
        WHERE cluster = ${cluster} AND (SELECT pg_try_advisory_xact_lock(hashtext(${cluster}), -1))
        GROUP BY 1, 2 HAVING max(written) < now() - interval '${keptDays} days' LIMIT ${roomsPerCleanup}
      ),
      deleted AS (DELETE FROM hostless_journal WHERE cluster = ${cluster} AND (shard_group, room) IN (TABLE expired))
      SELECT count(*)::integer FROM expired`
  }
}
