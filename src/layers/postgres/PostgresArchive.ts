/** The SQL that searches and deletes stored rooms. It needs `hostless_rooms` only where the game has listings. */
import { duePerPage, movedEpoch, type NamesQuery, type Purge, type Search } from "../../protocol/Registry.ts"
import { hasAccount } from "./PostgresListings.ts"
import { base64, type Bind } from "./PostgresValues.ts"

/** The verdict of a transaction's first statement, which the later ones could no longer reach. */
export const isAllowed = "current_setting('hostless.allowed') = 'true'"

/** `cluster` is a string literal. */
export const archiveStatementsOf = (quote: (text: string) => string, cluster: string, hasListings: boolean) => ({
  /** Steps from group to group in the primary key, instead of reading every room. */
  groups: `
    WITH RECURSIVE found (name) AS (
      SELECT ''::text
      UNION ALL
      SELECT (SELECT min(shard_group) FROM hostless_journal WHERE cluster = ${cluster} AND shard_group > name)
      FROM found WHERE name IS NOT NULL
    )
    SELECT name FROM found WHERE name <> ''`,

  names: ({ after, group, isUnfinished }: NamesQuery): string => `
    SELECT DISTINCT room FROM hostless_journal AS own
    WHERE (cluster, shard_group) = (${cluster}, ${quote(group)}) AND room > ${quote(after ?? "")}
      AND NOT (${isUnfinished} AND is_snapshot)
      AND NOT EXISTS (
        SELECT FROM hostless_journal WHERE (cluster, shard_group, room) = (own.cluster, own.shard_group, own.room)
          AND (epoch = ${movedEpoch} OR (${isUnfinished} AND is_snapshot AND (epoch, seq) >= (own.epoch, own.seq)))
      )
    ORDER BY room LIMIT ${duePerPage}`,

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
