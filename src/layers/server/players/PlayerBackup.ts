/** Backs up and restores the players. A player's keys have lines of their own, so no line grows with a player's history. */
import { Array as Arr, Effect } from "effect"
import { joined, sql, type Statement } from "../../../core/storage/Sql.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { type BackupPage, emptyPage } from "../../../protocol/BackupCalls.ts"
import type { PageRequest, RestoredPage } from "../../../protocol/StorageCalls.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import type { ClusterStorageError, PlayerReader } from "../../../services/cluster/ClusterStorage.ts"
import { valuesMax } from "../../../services/storage/PlayerDatabase.ts"
import { keyLength, type Keys, keysLineOf, keysPerLine, lineIn, playerLineOf } from "./PlayerLines.ts"
import type { NoteKind } from "./PlayerNotes.ts"
import { changeOf, noRules, problemOf, progressOf, running } from "./PlayerRows.ts"
import { type Change, columns, type PlayerRow, type PlayerTables } from "./PlayerTables.ts"

type Stored<A> = Effect.Effect<A, ClusterStorageError>

/** One table's lines after a position, and the position of the last. That is null at the table's end. */
type Scan = (
  reader: PlayerReader,
  cluster: string,
  after: Position
) => Stored<{ readonly lines: ReadonlyArray<string>; readonly last: Position | null }>
type Position = readonly [string, string]

const playersPerPage = 250
const keysPerPage = 1_000
const refusalsPerPage = 250

/** Clusters that share a database also share the table of keys. Filtering after the LIMIT keeps each query short. */
const clusterOfPage = sql`(SELECT cluster FROM hostless_players WHERE player = page.player) AS cluster`

const appliedKeys: Scan = ({ read }, cluster, [player, key]) =>
  Effect.map(
    read(sql`
      SELECT player, string_agg(key, ' ') AS keys, max(key) AS last, ${clusterOfPage} FROM (
        SELECT player, key FROM hostless_settled WHERE (player, key) > (${player}, ${key})
        ORDER BY player, key LIMIT ${keysPerPage}
      ) AS page GROUP BY player ORDER BY player`),
    (found) => {
      const rows = found as ReadonlyArray<Record<"player" | "keys" | "last" | "cluster", string>>
      const lines = rows.filter((row) => row.cluster === cluster).flatMap((row) =>
        Arr.chunksOf(row.keys.split(" "), keysPerLine).map((keys) => keysLineOf({ player: row.player, keys }))
      )
      const last = rows.at(-1)
      return { lines, last: last === undefined ? null : [last.player, last.last] }
    }
  )

const refusedKeys: Scan = ({ hasRefusedKeys, read }, cluster, [player, key]) =>
  !hasRefusedKeys ? Effect.succeed({ lines: [], last: null }) : Effect.map(
    read(sql`
      SELECT player, key, reason, ${clusterOfPage} FROM hostless_refused AS page WHERE (player, key) > (${player}, ${key})
      ORDER BY player, key LIMIT ${refusalsPerPage}`),
    (found) => {
      const rows = found as ReadonlyArray<Record<"player" | "key" | "reason" | "cluster", string>>
      const lines = rows.filter((row) => row.cluster === cluster)
        .map((row) => keysLineOf({ player: row.player, keys: [row.key], refusal: row.reason }))
      const last = rows.at(-1)
      return { lines, last: last === undefined ? null : [last.player, last.key] }
    }
  )

const fixedName = sql`, (SELECT value FROM hostless_notes AS note
  WHERE note.cluster = own.cluster AND kind = 'name' AND note.player = own.player) AS "fixedName"`

const playerRows: Scan = ({ hasNotes, read }, cluster, [digest]) =>
  Effect.map(
    read(sql`
      SELECT ${columns} ${
        hasNotes ? fixedName : sql``
      } FROM hostless_players AS own WHERE cluster = ${cluster} AND digest > ${digest}
      ORDER BY digest LIMIT ${playersPerPage}`),
    (found) => {
      const rows = found as unknown as ReadonlyArray<PlayerRow>
      const last = rows.at(-1)
      return { lines: rows.map(playerLineOf), last: last === undefined ? null : [last.digest, ""] }
    }
  )

/** The keys come first, so that a restored player never lacks one. */
const scans: ReadonlyArray<Scan> = [appliedKeys, refusedKeys, playerRows]

/** A cursor is the index of a scan and a position in it. */
export const page = (reader: PlayerReader, cluster: string, { after, purpose }: PageRequest): Stored<BackupPage> => {
  const [index, first = "", second = ""] = after?.split(" ") ?? [purpose === "rehearsal" ? scans.length - 1 : 0]
  const at = Number(index)
  return Effect.map((scans[at] ?? playerRows)(reader, cluster, [String(first), String(second)]), ({ last, lines }) => ({
    ...emptyPage,
    lines,
    next: last !== null ? [at, ...last].join(" ") : at + 1 < scans.length ? `${at + 1}` : null
  }))
}

/** Keys travel in runs, because PostgreSQL is slow both with many values and with cutting up a long one. */
const keysPerValue = 32

const recording = ({ keys, player, refusal }: Keys): Statement => {
  const runs = Arr.chunksOf(keys, keysPerValue).map((some) => some.join(""))
  const count = Math.min(keys.length, keysPerValue)
  const positions = sql`WITH RECURSIVE at (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM at WHERE n + 1 < ${count})`
  const key = sql`substr(column1, n * ${keyLength} + 1, ${keyLength})`
  const insertion = refusal === undefined
    ? sql`INSERT INTO hostless_settled SELECT ${player}, ${key}`
    : sql`INSERT INTO hostless_refused SELECT ${player}, ${key}, ${refusal}`
  return sql`${positions} ${insertion} FROM (VALUES (${joined(runs, "), (")})) AS runs, at
    WHERE n * ${keyLength} < length(column1) ON CONFLICT DO NOTHING`
}

/** Each group of statements stays within one transaction. */
const writeAll = Effect.fnUntraced(
  function*({ database }: PlayerTables, groups: ReadonlyArray<ReadonlyArray<Statement>>) {
    let batch: Array<Statement> = []
    let values = 0
    for (const statements of groups) {
      const added = statements.reduce((sum, one) => sum + one.values.length, 0)
      if (values + added > valuesMax && batch.length > 0) {
        yield* database.write(batch)
        batch = []
        values = 0
      }
      batch.push(...statements)
      values += added
    }
    if (batch.length > 0) yield* database.write(batch)
  }
)

/** A player's id is unique in the whole database, and the rooms refer to it. */
const refuseOtherCluster = Effect.fnUntraced(
  function*({ cluster, database }: PlayerTables, ids: ReadonlyArray<string>) {
    for (const some of Arr.chunksOf(new Set(ids), playersPerPage)) {
      const [other] = yield* database.read(
        sql`SELECT cluster FROM hostless_players WHERE player IN (${joined(some)}) AND cluster <> ${cluster} LIMIT 1`
      )
      if (other === undefined) continue
      return yield* new RoomsError({
        reason: "conflict",
        detail: `This database already has the backup's players, in "${
          other["cluster"]
        }". Restore into another database.`
      })
    }
  }
)

/** Data that these rules cannot read is restored as it is, and gets its entries once they can. */
const changeFor = ({ remembers: rules = noRules }: AnyGame, row: PlayerRow): Change =>
  problemOf(rules, row) === null
    ? changeOf(rules, row, progressOf(row))
    : { row }

/** Adds the players whose accounts have nothing saved here. A call that was interrupted can be repeated. */
export const restore = Effect.fnUntraced(function*(
  tables: PlayerTables,
  game: AnyGame,
  lines: ReadonlyArray<string>
): Effect.fn.Return<RestoredPage, ClusterStorageError | RoomsError> {
  const unreadable = "A player of the backup cannot be read"
  const parsed = yield* Effect.forEach(lines, (line) => running("invalid", unreadable, () => lineIn(line)))
  yield* refuseOtherCluster(tables, parsed.map(({ player }) => player))
  const keys = parsed.filter((one) => "hostlessKeys" in one)
  yield* writeAll(tables, keys.map((one) => [recording(one)]))

  let restored = 0
  const others: Array<RestoredPage["others"][number]> = []
  for (const rows of Arr.chunksOf(parsed.filter((one) => "hostlessPlayer" in one), playersPerPage)) {
    const found = yield* tables.byDigests(rows.map(({ digest }) => digest))
    const groups: Array<ReadonlyArray<Statement>> = []
    for (const [at, row] of rows.entries()) {
      const known = found[at]
      if (known?.player === row.player) others.push({ id: row.account, result: "present" })
      else if ((known?.saved ?? known?.mu) != null) {
        others.push({ id: row.account, result: "taken" })
        groups.push(tables.forgettingKeys(row.player))
      } else {
        const change = yield* running("invalid", unreadable, () => changeFor(game, row))
        const isUnreadable = change.entries === undefined
        const noting = (kind: NoteKind, value: string) => tables.notes.setting(kind, row.player, value, sql`true`)
        groups.push([
          ...tables.replacing(change),
          ...row.fixedName === undefined ? [] : [noting("name", row.fixedName)],
          ...isUnreadable ? [noting("skipped", "")] : [],
          // The next start finds out from the keys whether this data still has to be merged.
          ...row.successor !== null && (row.saved ?? row.mu) !== null
            ? [tables.notes.setting("unmerged", row.successor, "", sql`true`)]
            : []
        ])
        if (isUnreadable) others.push({ id: row.account, result: "closed" })
        else restored++
      }
    }
    yield* writeAll(tables, groups)
  }
  return { restored, others }
})
