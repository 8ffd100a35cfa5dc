/** A `StorageSnapshot` in PostgreSQL: one long transaction that only reads, and so holds up no runner. */
import { Array as Arr, Effect, Schema, type Scope } from "effect"
import type { SqlRows } from "../../../../core/storage/Sql.ts"
import { snapshotPage } from "../../../../protocol/JournalLimits.ts"
import { JournalRow, ShardGroup } from "../../../../protocol/Registry.ts"
import { decoder } from "../../../../protocol/Validation.ts"
import type {
  ClusterStorageError,
  SnapshotJournal,
  StorageSnapshot
} from "../../../../services/cluster/ClusterStorage.ts"
import { refused } from "../StoredForms.ts"
import type { Database } from "./PostgresDatabase.ts"

export const findPlayerTables = `SELECT to_regclass('hostless_players') IS NOT NULL AS "exist"`

const findLaterTables = `
  SELECT to_regclass('hostless_refused') IS NOT NULL AS "hasRefusedKeys", to_regclass('hostless_notes') IS NOT NULL AS "hasNotes"`

/** Steps from group to group in the primary key, instead of reading every room. */
const findGroups = `
  WITH RECURSIVE found (name) AS (
    SELECT ''::text
    UNION ALL
    SELECT (SELECT min(shard_group) FROM hostless_journal WHERE cluster = $1 AND shard_group > name)
    FROM found WHERE name IS NOT NULL
  )
  SELECT name FROM found WHERE name <> ''`

/** The OFFSETs keep each lookup on the primary key, whatever the statistics say. */
const findPage = `
  WITH groups (name) AS (SELECT unnest($2::text[])),
  names AS MATERIALIZED (
    SELECT DISTINCT room FROM groups, LATERAL (
      SELECT DISTINCT room FROM hostless_journal WHERE (cluster, shard_group) = ($1, name) AND room > $3
      ORDER BY room LIMIT ${snapshotPage.names}
    ) AS own ORDER BY room LIMIT ${snapshotPage.names}
  ),
  sized AS MATERIALIZED (
    SELECT room, sum(sum(size)) OVER (ORDER BY room) - sum(size) AS earlier FROM names, groups, LATERAL (
      SELECT octet_length(bytes) AS size FROM hostless_journal
      WHERE (cluster, shard_group, room) = ($1, groups.name, names.room) OFFSET 0
    ) AS own GROUP BY room
  )
  SELECT name AS "group", sized.room, own.* FROM sized, groups, LATERAL (
    SELECT shard, epoch::float8, seq::float8, is_snapshot AS "isSnapshot", bytes FROM hostless_journal
    WHERE (cluster, shard_group, room) = ($1, groups.name, sized.room) OFFSET 0
  ) AS own
  WHERE earlier < ${snapshotPage.bytes} ORDER BY sized.room, name, epoch, seq, "isSnapshot"`

const decodePage = decoder(Schema.Array(Schema.Struct({ ...JournalRow.fields, group: ShardGroup })))

const journalsIn = (rows: SqlRows): Effect.Effect<ReadonlyArray<SnapshotJournal>, ClusterStorageError> =>
  Effect.mapBoth(decodePage(rows), {
    onFailure: () => refused("The table hostless_journal contains data that this release cannot read."),
    onSuccess: (page) =>
      (Arr.isNonEmptyReadonlyArray(page) ? Arr.groupWith(page, (a, b) => a.group === b.group && a.room === b.room) : [])
        .map((own) => ({ group: own[0].group, room: own[0].room, rows: own }))
  })

/** `cluster` is the game's name, a slash and the cluster's name. */
export const take = Effect.fnUntraced(function*(
  { snapshot }: Database,
  cluster: string
): Effect.fn.Return<StorageSnapshot, ClusterStorageError, Scope.Scope> {
  const query = yield* snapshot
  const groups = (yield* query(findGroups, [cluster])).map(({ name }) => name)
  const hasPlayers = (yield* query(findPlayerTables, []))[0]!["exist"] === true
  const { hasNotes, hasRefusedKeys } = (yield* query(findLaterTables, []))[0]!
  return {
    journals: (after) => Effect.flatMap(query(findPage, [cluster, groups, after]), journalsIn),
    players: hasPlayers
      ? {
        hasRefusedKeys: hasRefusedKeys === true,
        hasNotes: hasNotes === true,
        read: ({ parts, values }) => query(String.raw({ raw: parts }, ...values.map((_, at) => `$${at + 1}`)), values)
      }
      : null
  }
})
