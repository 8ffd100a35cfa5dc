/** Names, creates and opens the files of a Raft storage. */
import { join } from "node:path"
import { SqliteConnection, syncDirectoryOf } from "../../sqlite/SqliteConnection.ts"
import * as StorageMark from "./StorageMark.ts"
import * as StorageState from "./StorageState.ts"

export interface Files {
  readonly database: string
  readonly mark: string
}

export const filesIn = (directory: string): Files => ({
  database: join(directory, "raft.sqlite"),
  mark: join(directory, "raft.mark")
})

/** "hsrf", the application id of our databases (SQLite file format, offset 68). */
export const applicationId = 0x68737266
export const formatVersion = 1

const schema = `
pragma application_id = ${applicationId};
pragma user_version = ${formatVersion};
create table state (id integer primary key, ${StorageState.columns.join(", ")});
create table snapshot (id integer primary key, position integer, term integer, configuration text, data blob, sum integer);
create table entries (id integer primary key, term integer, kind integer, data blob, sum integer)`

const insertState = `insert into state values (1, ${StorageState.columns.map(() => "?").join(", ")})`

/** Creates an empty storage and syncs it. */
export const create = ({ database, mark }: Files): void => {
  StorageMark.create(mark, { writes: 0, sum: StorageState.sumOfState(StorageState.empty) })
  syncDirectoryOf(mark)
  SqliteConnection.create(database, "", (created) => {
    created.exec(schema)
    created.run(insertState, StorageState.valuesOf(StorageState.empty))
  })
}

/** Opens the database for writing. On return, its contents and the directory entry of its write-ahead log are synced. */
export const openToWrite = (database: string): SqliteConnection => {
  const db = new SqliteConnection(database, "exclusive")
  try {
    db.prepare()
    db.emptyLog()
  } catch (error) {
    db.close()
    throw error
  }
  return db
}
