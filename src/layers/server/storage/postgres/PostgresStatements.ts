/**
 * The SQL of the cluster storage. Each entry runs as one transaction; see `PostgresPool`.
 *
 * **Fencing.** A shard's epoch must not change between a journal write's check and its commit. So the write locks the
 * registry table in SHARE mode, which admits other writes but no change to the table. The check is a later statement
 * than the lock, so it sees any change that it waited for. Unlike row locks, table locks are granted in order of arrival,
 * so a stream of writes cannot starve a takeover. Unlike advisory locks, they bind every writer, whatever its release.
 *
 * **Stuck commits.** No timeout applies to a commit that waits for a synchronous replica, and cancelling it would
 * publish data that the replica lacks. Instead, each runner's journal writes queue behind its own lock, and registry changes
 * behind their row. Only the first is stuck, and the rest time out.
 */
import { keptDays, roomsPerCleanup } from "../../../../protocol/JournalLimits.ts"
import {
  duePerPage,
  type JournalRow,
  movedEpoch,
  type NamesQuery,
  type Purge,
  type Registry,
  type Search,
  type Transfer
} from "../../../../protocol/Registry.ts"
import { formats } from "../../../../protocol/StoredFormat.ts"
import type { StorageContents } from "../../../../services/cluster/ClusterStorage.ts"
import { registryJson, rowsOf } from "../StoredForms.ts"
import { appendStatementsOf } from "./PostgresAppend.ts"
import { hasAccount, listingStatementsOf } from "./PostgresListings.ts"
import { base64, type Bind, withValues } from "./PostgresValues.ts"

/** The verdict of a transaction's first statement, which the later ones could no longer reach. */
const isAllowed = "current_setting('hostless.allowed') = 'true'"

/**
 * The SQL that searches and deletes stored rooms. It needs `hostless_rooms` only where the game has listings.
 *
 * `cluster` is a string literal.
 */
const archiveStatementsOf = (quote: (text: string) => string, cluster: string, hasListings: boolean) => ({
  /** Steps from group to group in the primary key, instead of reading every room. */
  groups: `
    WITH RECURSIVE found (name) AS (
      SELECT ''::text
      UNION ALL
      SELECT (SELECT min(shard_group) FROM hostless_journal WHERE cluster = ${cluster} AND shard_group > name)
      FROM found WHERE name IS NOT NULL
    )
    SELECT name FROM found WHERE name <> ''`,

  /** Looks up the last row once for each room. The OFFSET keeps the planner from doing so for each row. */
  names: ({ after, group, isUnfinished }: NamesQuery): string => `
    SELECT room FROM (
      SELECT room FROM (
        SELECT DISTINCT room FROM hostless_journal
        WHERE (cluster, shard_group) = (${cluster}, ${quote(group)}) AND room > ${quote(after ?? "")}
          AND NOT (${isUnfinished} AND is_snapshot)
        ORDER BY room OFFSET 0
      ) AS own
      WHERE (
        SELECT epoch <> ${movedEpoch} AND NOT (${isUnfinished} AND is_snapshot) FROM hostless_journal
        WHERE (cluster, shard_group, room) = (${cluster}, ${quote(group)}, own.room)
        ORDER BY epoch DESC, seq DESC, is_snapshot DESC LIMIT 1
      )
      LIMIT ${duePerPage}
    ) AS page ORDER BY room`,

  /** Returns every name that it has examined, with a null `group` if none of its rows match. */
  search: (bind: Bind, { account, after, before, containing, groups, limit }: Search): string => {
    const isInRange = `room > ${quote(after ?? "")}${before === undefined ? "" : ` AND room < ${quote(before)}`}`
    const isOwn = `(cluster, shard_group, room) = (${cluster}, groups.name, names.room)`
    const names = account === undefined
      ? `SELECT room FROM groups, LATERAL (
          SELECT DISTINCT room FROM hostless_journal WHERE (cluster, shard_group) = (${cluster}, name) AND ${isInRange}
          ORDER BY room LIMIT ${limit}
        ) AS page`
      : `WITH own AS MATERIALIZED (
          SELECT cluster, shard_group, room COLLATE "default" FROM hostless_rooms WHERE ${hasAccount(bind, account)}
        )
        SELECT room FROM own WHERE cluster = ${cluster} AND shard_group IN (TABLE groups) AND ${isInRange}`
    const hasBytes = containing === undefined
      ? ""
      : ` AND position((SELECT decode(${bind(base64(containing))}, 'base64')) IN bytes) > 0`
    return `
      WITH groups (name) AS (SELECT unnest(ARRAY[${groups.map((group) => quote(group))}]::text[])),
      names AS MATERIALIZED (SELECT DISTINCT room FROM (${names}) AS found ORDER BY room LIMIT ${limit})
      SELECT room, groups.name AS "group",
        ${hasListings ? `(SELECT listing FROM hostless_rooms WHERE ${isOwn})` : "NULL"} AS listing
      FROM names LEFT JOIN groups ON (
        SELECT true FROM hostless_journal
        WHERE ${isOwn}${hasBytes} LIMIT 1
      )
      ORDER BY room`
  },

  /** Checks a purge's conditions, sets `isAllowed` and deletes the targets. */
  deleteTargets: ({ epoch, group, shard, targets }: Purge): string => {
    const keys = targets.map((one) => `${cluster}, ${quote(one.group)}, ${quote(one.room)}`)
    const isTarget = `(cluster, shard_group, room) IN (${keys.map((key) => `(${key})`)}) AND ${isAllowed}`
    const epochOf = (name: string, at: number): string =>
      `(registry #>> ARRAY['locks', ${quote(name)}, '${at}', 'epoch'])`
    const conditions = targets.map(({ group: from, isSealed, last }, at) => `
      (${isSealed} OR ${epochOf(from, last.shard)} IS NULL) AND ARRAY[${last.epoch}, ${last.seq}]::bigint[] = (
        SELECT ARRAY[epoch, seq] FROM hostless_journal WHERE (cluster, shard_group, room) = (${keys[at]})
        ORDER BY epoch DESC, seq DESC LIMIT 1
      )`)
    const marks = targets.flatMap(({ last, leavesMark }, at) =>
      leavesMark
        ? `INSERT INTO hostless_journal SELECT ${
          keys[at]
        }, ${movedEpoch}, 0, false, ${last.shard}, '' WHERE ${isAllowed};`
        : []
    )
    const unlist = `DELETE FROM hostless_rooms WHERE ${isTarget};`
    // Another version of the game may have had listings.
    const unlistIfPossible = `BEGIN ${unlist} EXCEPTION WHEN undefined_table OR insufficient_privilege THEN END`
    return `
      SELECT set_config('hostless.allowed', coalesce((
        SELECT ${epochOf(group, shard)}::bigint = ${epoch} AND ${conditions.join(" AND ")}
        FROM hostless_registry WHERE cluster = ${cluster}
      ), false)::text, true);
      DELETE FROM hostless_journal WHERE ${isTarget};
      ${hasListings ? unlist : `DO ${quote(unlistIfPossible)};`}
      ${marks.join("")}`
  }
})

/** Sending a large answer counts as part of its statement, so the client judges it by its progress instead. */
export const withoutTimeLimit = "SET LOCAL statement_timeout = 0;"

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

const isOld = `written < now() - interval '${keptDays} days'`

/** The rows that list the rooms with waiting effects (see `OutboxIndex`). An empty list has two bytes. */
const outboxLists = (cluster: string, version: number): string => `
  SELECT shard_group, room, bytes FROM hostless_journal
  WHERE cluster = ${cluster} AND shard_group LIKE 'v${version}-%' AND room LIKE '\u00d8utbox-%' AND octet_length(bytes) > 2`

/** `isSpared` is a condition on the room `own`, or null if the game has no listings. */
const cleaningUp = (cluster: string, version: number, isSpared: string | null): string => `
  WITH lists AS MATERIALIZED (${outboxLists(cluster, version)}),
  expired AS MATERIALIZED (
    SELECT shard_group, room FROM (
      SELECT DISTINCT shard_group, room FROM hostless_journal
      WHERE cluster = ${cluster} AND (SELECT pg_try_advisory_xact_lock(hashtext(${cluster}), -1)) AND ${isOld}
      OFFSET 0
    ) AS own
    WHERE coalesce(substring(shard_group FROM '^v([0-9]+)-')::numeric, 0) <= ${version}
      ${isSpared !== null ? `AND NOT ${isSpared}` : ""}
      AND NOT EXISTS (
        SELECT FROM lists WHERE lists.shard_group = own.shard_group
          AND (lists.room = own.room OR position(convert_to(own.room, 'UTF8') IN lists.bytes) > 0)
      )
      AND (
        SELECT bool_and(${isOld}) FROM hostless_journal
        WHERE (cluster, shard_group, room) = (${cluster}, own.shard_group, own.room)
      )
    LIMIT ${roomsPerCleanup}
  ),
  deleted AS (DELETE FROM hostless_journal WHERE cluster = ${cluster} AND (shard_group, room) IN (TABLE expired))
  ${
    isSpared !== null
      ? `, unlisted AS (DELETE FROM hostless_rooms WHERE cluster = ${cluster} AND (shard_group, room) IN (TABLE expired))`
      : ""
  }
  SELECT count(*)::integer FROM expired`

/**
 * Returns `restoredAtMs`. A marker row holds the id of the transaction that wrote it, so a restored copy shows by its `xmin`.
 * A dump without a marker shows by the cluster's row, which has come in the same transaction as its table.
 */
const notingRestore = (cluster: string, marker: string, nowMs: number): string => `
  INSERT INTO hostless_registry AS kept
  SELECT ${marker}, txid_current() % 4294967296, to_jsonb(CASE WHEN EXISTS (
    SELECT FROM hostless_registry AS own, pg_class AS class
    WHERE own.cluster = ${cluster} AND class.oid = own.tableoid AND class.xmin = own.xmin
  ) THEN ${nowMs} ELSE 0 END)
  ON CONFLICT (cluster) DO UPDATE SET version = excluded.version, registry = to_jsonb(${nowMs})
  WHERE kept.xmin::text::bigint <> kept.version;
  SELECT registry AS "restoredAtMs" FROM hostless_registry WHERE cluster = ${marker}`

/**
 * The statements of one runner. `quote` makes a string literal, and `runner` is unique to this process. `lifetimeMs` is
 * null if the game keeps no time, and so has no listings.
 */
export const statementsOf = (
  quote: (text: string) => string,
  clusterName: string,
  runner: string,
  lifetimeMs: number | null = null
) => {
  const hasListings = lifetimeMs !== null
  const cluster = quote(clusterName)
  // A game's name has no spaces, so no cluster has this one.
  const marker = quote(`restore of ${clusterName}`)
  // The registry is locked last, so that a write that is blocked elsewhere does not hold up takeovers.
  const beforeWrite = `
    SELECT pg_advisory_xact_lock(hashtextextended(${quote(runner)}, 0));
    LOCK hostless_journal IN ROW EXCLUSIVE MODE;
    LOCK hostless_registry IN SHARE MODE;`
  const listings = listingStatementsOf(quote, cluster)
  const archive = archiveStatementsOf(quote, cluster, hasListings)
  const lockRoom = (room: string): string =>
    `SELECT pg_advisory_xact_lock(hashtextextended(${cluster} || ${quote(room)}, 1));`
  const appending = appendStatementsOf(quote, cluster, lifetimeMs, hasListings ? listings.written : () => "")

  return {
    /** The registry, or null in its place if it still has this version. */
    registry: (version: number): string => `
      SELECT CASE WHEN version <> ${version} THEN registry END AS registry FROM hostless_registry WHERE cluster = ${cluster}`,

    noteRestore: (nowMs: number): string => notingRestore(cluster, marker, nowMs),

    /** Returns a row if the registry still had the version before `next`. */
    commit: (next: Registry): string => `
      INSERT INTO hostless_registry AS kept
      SELECT ${cluster}, ${next.version}, ${quote(registryJson(next))}::jsonb
      WHERE ${next.version} = 1 OR EXISTS (SELECT FROM hostless_registry WHERE cluster = ${cluster})
      ON CONFLICT (cluster) DO UPDATE SET version = excluded.version, registry = excluded.registry
      WHERE kept.version = excluded.version - 1 RETURNING version`,

    /** Returns the `count` of rows that were not fenced off. */
    append: (group: string, rows: ReadonlyArray<JournalRow>) =>
      withValues((bind) => `${beforeWrite}${appending.any(bind, group, rows)}`),

    /** The cheap form of `append`, or null if the rows need more. It is done if it returns a row for each of `rows`. */
    appendPlain: (group: string, rows: ReadonlyArray<JournalRow>) =>
      rows.length > 0 && rows.every(appending.isPlain)
        ? withValues((bind) => `${beforeWrite}${appending.plain(bind, group, rows)}`)
        : null,

    /** Returns whether it `isDone`, which it is only if the cluster had no registry. */
    fill: ({ registry, rooms }: StorageContents) =>
      withValues((bind) => {
        const inserts = [...new Set(rooms.map(({ group }) => group))].map((group) => {
          const rows = rooms.filter((room) => room.group === group).flatMap(rowsOf)
          return `${appending.unfenced(bind, group, rows, isAllowed)};`
        })
        return `
          WITH added AS (
            INSERT INTO hostless_registry VALUES (${cluster}, ${registry.version}, ${
              quote(registryJson(registry))
            }::jsonb)
            ON CONFLICT DO NOTHING RETURNING true
          )
          SELECT set_config('hostless.allowed', EXISTS (TABLE added)::text, true);
          ${inserts.join("")}
          SELECT ${isAllowed} AS "isDone"`
      }),

    /**
     * Returns a `count` of 1 if the room was moved. The first statements leave their verdict in a setting, because the
     * later ones change what it was based on. The room's lock decides between two groups that want it.
     */
    transfer: ({ from, isSealed, last, row, to }: Transfer) => {
      const own = (group: string): string =>
        `(cluster, shard_group, room) = (${cluster}, ${quote(group)}, ${quote(row.room)})`
      return withValues((bind) => `${lockRoom(row.room)}${beforeWrite}
        SELECT set_config('hostless.allowed', coalesce((
          SELECT (registry #>> ARRAY['locks', ${quote(to)}, '${row.shard}', 'epoch'])::bigint = ${row.epoch}
            AND (${isSealed} OR registry #>> ARRAY['locks', ${quote(from)}, '${last.shard}', 'epoch'] IS NULL)
            AND (SELECT ARRAY[epoch, seq] FROM hostless_journal WHERE ${
              own(from)
            } ORDER BY epoch DESC, seq DESC LIMIT 1)
              = ARRAY[${last.epoch}, ${last.seq}]::bigint[]
          FROM hostless_registry WHERE cluster = ${cluster}
        ), false)::text, true);
        INSERT INTO hostless_journal
        SELECT ${cluster}, ${quote(from)}, ${
          quote(row.room)
        }, ${movedEpoch}, 0, false, ${last.shard}, '' WHERE ${isAllowed} AND ${from !== to}
        ON CONFLICT DO NOTHING;
        DELETE FROM hostless_journal WHERE ${own(to)} AND ${isAllowed};
        ${hasListings ? `DELETE FROM hostless_rooms WHERE (${own(from)} OR ${own(to)}) AND ${isAllowed};` : ""}
        ${appending.any(bind, to, [row], isAllowed)}`)
    },

    /** Returns whether it `isDone`. It takes the same locks as a transfer, so only one of them gets the room. */
    purge: (purge: Purge) =>
      withValues((bind) => `
      ${purge.targets.map(({ room }) => room).sort().map(lockRoom).join("")}${beforeWrite}
      ${archive.deleteTargets(purge)}
      ${appending.any(bind, purge.group, purge.rows, isAllowed)};
      SELECT ${isAllowed} AS "isDone"`),

    groups: archive.groups,
    names: archive.names,
    search: (search: Search) => withValues((bind) => archive.search(bind, search)),
    due: listings.due,
    listed: listings.listed,

    /** The bytes are in Base64, which is a third shorter than the hexadecimal form of `bytea`. */
    journal: (group: string, room: string): string => `${withoutTimeLimit}
      SELECT room, shard, epoch::float8, seq::float8, is_snapshot AS "isSnapshot", encode(bytes, 'base64') AS bytes
      FROM hostless_journal WHERE (cluster, shard_group, room) = (${cluster}, ${quote(group)}, ${quote(room)})
      ORDER BY epoch, seq, is_snapshot`,

    /**
     * Locks the row as a registry change does, but not the table, which would hold up journal writes. It commits
     * asynchronously, to release the row at once. Returns the `missing` privileges.
     */
    probeRegistry: `
      SET LOCAL synchronous_commit = off;
      SELECT FROM hostless_registry WHERE cluster = ${cluster} FOR NO KEY UPDATE;${missingPrivileges}`,

    /** A real write, which has to reach the disk and the synchronous replicas, but which nobody ever sees. */
    probeJournal: `${beforeWrite}
      INSERT INTO hostless_journal VALUES (${cluster}, '', ${quote(runner)}, 0, 0, false, 0, '');
      DELETE FROM hostless_journal WHERE (cluster, shard_group, room) = (${cluster}, '', ${quote(runner)})`,

    /**
     * Deletes some expired rooms and returns their `count`. Does nothing while another runner is doing so. The database's
     * clock may be wrong, so it spares the listed rooms of `versions`, which runners end in a way that can be undone.
     * It also spares the rooms of newer versions, which are closed.
     */
    cleanUp: (versions: ReadonlyArray<number>): string =>
      cleaningUp(cluster, Math.max(...versions), hasListings ? listings.isListed(versions) : null)
  }
}
