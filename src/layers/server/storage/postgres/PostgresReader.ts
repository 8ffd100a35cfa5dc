/** Reads all journals of a cluster. It needs only the privilege SELECT, and holds up no runner. */
import { Array as Arr, Chunk, Effect, Schema, Stream } from "effect"
import { JournalRow, ShardGroup } from "../../../../protocol/Registry.ts"
import { decoder } from "../../../../protocol/Validation.ts"
import type { ClusterStorageError } from "../../../../services/cluster/ClusterStorage.ts"
import { type GroupJournal, refused } from "../StoredForms.ts"
import * as PostgresDatabase from "./PostgresDatabase.ts"
import { withoutTimeLimit } from "./PostgresStatements.ts"

const roomsPerPage = 200
const pageWithinMs = 30_000
const decodePage = decoder(Schema.Array(Schema.Struct({ ...JournalRow.fields, group: ShardGroup })))

/** All arguments are string literals. */
const pageAfter = (cluster: string, group: string, room: string): string => `${withoutTimeLimit}
  SELECT shard_group AS "group", room, shard, epoch::float8, seq::float8, is_snapshot AS "isSnapshot", bytes
  FROM hostless_journal WHERE cluster = ${cluster} AND (shard_group, room) IN (
    SELECT DISTINCT shard_group, room FROM hostless_journal
    WHERE cluster = ${cluster} AND (shard_group, room) > (${group}, ${room}) ORDER BY 1, 2 LIMIT ${roomsPerPage}
  )
  ORDER BY shard_group, room, epoch, seq, is_snapshot`

/** Each room's group and rows, read a page at a time. */
export const scan = (
  { lane, quote }: PostgresDatabase.Database,
  cluster: string
): Stream.Stream<GroupJournal, ClusterStorageError> => {
  const run = lane("read", 1, pageWithinMs)
  return Stream.paginateChunkEffect({ group: "", room: "" }, (after) =>
    Effect.gen(function*() {
      const page = yield* Effect.mapError(
        decodePage(yield* run(pageAfter(quote(cluster), quote(after.group), quote(after.room)))),
        () => refused("The table hostless_journal contains data that this release cannot read.")
      )
      const rooms = Arr.isNonEmptyReadonlyArray(page)
        ? Arr.groupWith(page, (a, b) => a.group === b.group && a.room === b.room)
        : []
      const found = rooms.map((rows): GroupJournal => [rows[0].group, rows])
      return [Chunk.fromIterable(found), Arr.last<typeof after>(page)] as const
    }))
}

export const journals = Effect.fnUntraced(function*(url: string, cluster: string) {
  const database = yield* PostgresDatabase.make(url, "read-only")
  return Chunk.toReadonlyArray(yield* Stream.runCollect(scan(database, cluster)))
}, Effect.scoped)
