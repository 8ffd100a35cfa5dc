/** The requests that the embedded storage's thread answers. Each write is one synced transaction. */
import * as JournalRules from "../../../../core/cluster/JournalRules.ts"
import type { SqlRows, Statement } from "../../../../core/storage/Sql.ts"
import type { RoomId } from "../../../../protocol/Ids.ts"
import type { DueQuery, NamesQuery, Search } from "../../../../protocol/Registry.ts"
import { createPlayerTables } from "../../players/PlayerSchema.ts"
import type { StoredListing } from "../StoredForms.ts"
import { SqliteFile } from "./SqliteFile.ts"
import { SqliteSnapshots } from "./SqliteSnapshots.ts"
import { type Row, schema, SqliteTables } from "./SqliteTables.ts"

export type Operations = ReturnType<typeof open>["operations"]

/** Creates a missing file in this `format`. */
export const open = (path: string, format: number) => {
  const file = new SqliteFile(path, format, schema)
  const tables = new SqliteTables(file)
  const snapshots = new SqliteSnapshots(file)
  /** A crash may have interrupted an erasure, so one is owed at first. */
  let owesScrub = true
  let writtenBytes = 0

  /** A snapshot still reads the deleted rows, so the scrub stays owed until the last one closes. */
  const scrub = (): void => {
    if (file.hasSnapshots) return
    file.scrub()
    owesScrub = false
  }

  /** The log may have filled the disk for a snapshot's sake, and a checkpoint lets the next attempt reuse it. */
  const transaction = <A>(nowMs: number, change: () => A): A => {
    try {
      return tables.transaction(nowMs, change)
    } catch (error) {
      if (file.hasSnapshots) {
        snapshots.closeAll("a write has failed")
        owesScrub = true
      }
      throw error
    }
  }

  /** An erasure fails unless its bytes are gone or a snapshot holds them, so that nobody is told otherwise. */
  const write = <A>(nowMs: number, rows: ReadonlyArray<Row>, erases: boolean, change: () => A): A => {
    const result = transaction(nowMs, change)
    writtenBytes = rows.reduce((sum, { bytes }) => sum + bytes.length, 0)
    if (erases || rows.some((row) => row.erases)) {
      owesScrub = true
      scrub()
    }
    return result
  }

  let hasPlayerTables = false
  const runSql = ({ parts, values }: Statement): SqlRows => file.all(parts.join("?"), values)
  const needPlayerTables = (): void => {
    if (!hasPlayerTables) file.transaction(() => createPlayerTables.split(";").map((one) => file.run(one)))
    hasPlayerTables = true
  }

  /** The names of the players' tables that exist. */
  const playerTables = (): ReadonlyArray<string> =>
    file.all<{ name: string }>("select name from sqlite_schema where type = 'table' and name like 'hostless%'")
      .map(({ name }) => name)

  const operations = {
    format: () => file.format,
    /** Returns the registry as JSON, or null if there is none. */
    registry: () => {
      tables.check()
      return tables.readRegistry()
    },
    /** Takes that registry once the caller has checked it. Nothing is written before this. */
    start: (registry: SqliteTables["registry"]) => {
      tables.registry = registry
      file.prepare()
    },
    /** Returns the name of the file's game. A file without one gets this one. */
    game: (name: string): string => {
      const [known] = file.all<{ readonly name: string }>("select name from game")
      if (known === undefined) file.transaction(() => file.run("insert into game values (?)", [name]))
      return known?.name ?? name
    },
    commit: (nowMs: number, json: string) => write(nowMs, [], false, () => tables.writeRegistry(json)),
    append: (nowMs: number, group: string, rows: ReadonlyArray<Row>) =>
      write(nowMs, rows, false, () => JournalRules.append(tables, group, rows)),
    transfer: (nowMs: number, transfer: JournalRules.TransferOf<StoredListing>) =>
      write(nowMs, [transfer.row], false, () => JournalRules.transfer(tables, transfer)),
    purge: (nowMs: number, purge: JournalRules.PurgeOf<StoredListing>) =>
      write(nowMs, purge.rows, true, () => JournalRules.purge(tables, purge)),
    cleanUp: (nowMs: number) => write(nowMs, [], false, () => tables.cleanUp()),
    /** A real write, which changes nothing. */
    probe: (nowMs: number) => write(nowMs, [], owesScrub, () => void file.run(`pragma user_version = ${format}`)),
    /** Returns false, and changes nothing, unless the storage is unused. */
    fill: (nowMs: number, json: string, rows: ReadonlyArray<readonly [group: string, row: Row]>) =>
      write(nowMs, [], false, () => {
        if (tables.readRegistry() !== null) return false
        tables.writeRegistry(json)
        for (const [group, row] of rows) tables.add(group, row)
        return true
      }),
    journal: (group: string, room: RoomId) => tables.journal(group, room),
    /** The journals of the next page of a group's rooms. */
    journals: (group: string, after: string) => tables.rooms(group, after).map((room) => tables.journal(group, room)),
    readPlayers: (statement: Statement): SqlRows => {
      needPlayerTables()
      return runSql(statement)
    },
    writePlayers: (statements: ReadonlyArray<Statement>, erases: boolean): SqlRows => {
      needPlayerTables()
      // These tables have no use for the time.
      return write(0, [], erases, () => statements.map(runSql).at(-1) ?? [])
    },
    playerTables,
    openSnapshot: () => ({ id: snapshots.open(), playerTables: playerTables() }),
    snapshotJournals: (id: number, after: string) => snapshots.journals(id, after),
    snapshotPlayers: (id: number, statement: Statement) => snapshots.query(id, statement),
    closeSnapshot: (id: number) => {
      snapshots.close(id)
      if (owesScrub) scrub()
    },
    groups: () => tables.groups(),
    names: (query: NamesQuery) => tables.names(query),
    due: (query: DueQuery) => tables.due(query),
    listed: (accountId: string, after: string) => tables.listed(accountId, after),
    search: (search: Search) => tables.search(search),
    /** If the scrub fails, the write-ahead log stays for the next start. */
    close: () => {
      snapshots.closeAll("the server is stopping")
      scrub()
      file.close()
    }
  }

  /** The work that follows a write, and that its answer need not wait for. */
  const maintain = (): void => {
    const bytes = writtenBytes
    writtenBytes = 0
    snapshots.closeIfLogIsLarge()
    if (file.hasSnapshots) return
    if (owesScrub) scrub()
    else if (file.isCheckpointDue(bytes)) file.checkpoint()
  }

  return { operations, maintain }
}
