/** Reads all journals of a cluster. It needs only the privilege SELECT, and holds up no runner. */
import { Effect, Schema } from "effect"
import { JournalRow, ShardGroup } from "../../../protocol/Registry.ts"
import { decoder } from "../../../protocol/Validation.ts"
import { refused } from "../StoredForms.ts"
import * as PostgresDatabase from "./PostgresDatabase.ts"
import { withoutTimeLimit } from "./PostgresStatements.ts"

const roomsPerPage = 200
const pageWithinMs = 30_000
const decodePage = decoder(Schema.Array(Schema.Struct({ ...JournalRow.fields, group: ShardGroup })))

/** All arguments are string literals. */
const pageAfter = (cluster: string, group: string, room: string): string =>
  `${withoutTimeLimit}
  SELECT shard_group AS "group", room, shard, epoch::float8, seq::float8, is_snapshot AS "isSnapshot", bytes
  FROM hostless_journal WHERE cluster = ${cluster} AND (shard_group, room) IN (
    SELECT DISTINCT shard_group, room FROM hostless_journal
    WHERE cluster = ${cluster} AND (shard_group, room) > (${group}, ${room}) ORDER BY 1, 2 LIMIT ${roomsPerPage}
  )
  ORDER BY shard_group, room, epoch, seq, is_snapshot`

/** Each room's group and rows. */
export const journals = Effect.fnUntraced(function*(url: string, cluster: string) {
  const { lane, quote } = yield* PostgresDatabase.make(url, "read-only")
  const run = lane("read", 1, pageWithinMs)
  const found: Array<readonly [group: string, rows: Array<JournalRow>]> = []
  for (let last = { group: "", room: "" };;) {
    const page = yield* Effect.mapError(
      decodePage(yield* run(pageAfter(quote(cluster), quote(last.group), quote(last.room)))),
      () => refused("The table hostless_journal contains data that this release cannot read.")
    )
    if (page.length === 0) return found
    for (const row of page) {
      if (row.group !== last.group || row.room !== last.room) found.push([row.group, []])
      found.at(-1)![1].push(row)
      last = row
    }
  }
}, Effect.scoped)
