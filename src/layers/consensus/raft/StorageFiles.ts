/** Names, creates and opens the files of a Raft storage. */
import sqlite, { type Database } from "node-sqlite3-wasm"
import * as Fs from "node:fs"
import { dirname, join } from "node:path"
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

/** Exclusive access, and one sync of the write-ahead log per commit. */
const pragmas = ["locking_mode = exclusive", "journal_mode = wal", "synchronous = full"]

const schema = `
pragma application_id = ${applicationId};
pragma user_version = ${formatVersion};
begin;
create table state (id integer primary key, ${StorageState.columns.join(", ")});
create table snapshot (id integer primary key, position integer, term integer, configuration text, data blob, sum integer);
create table entries (id integer primary key, term integer, kind integer, data blob, sum integer);
insert into state values (1, ${StorageState.columns.map(() => "?").join(", ")});
commit`

const syncDirectory = (directory: string): void => {
  // Windows cannot sync directories.
  if (process.platform === "win32") return
  const handle = Fs.openSync(directory, "r")
  try {
    Fs.fsyncSync(handle)
  } finally {
    Fs.closeSync(handle)
  }
}

/** The driver creates world-readable files. Some file systems do not support permissions. */
const closeToOthers = (database: string): void => {
  for (const path of [database, `${database}-wal`]) {
    try {
      Fs.chmodSync(path, 0o600)
    } catch { /* The directory itself is private. */ }
  }
}

/**
 * Removes the driver's lock, which a killed process leaves behind. The directory lock already guarantees exclusive
 * access.
 */
export const unlock = (database: string): void => Fs.rmSync(`${database}.lock`, { recursive: true, force: true })

/**
 * Creates an empty storage and syncs it. The database is built under a temporary name, so that it never exists
 * half-made.
 */
export const create = ({ database, mark }: Files): void => {
  StorageMark.create(mark, { writes: 0, sum: StorageState.sumOfState(StorageState.empty) })
  syncDirectory(dirname(mark))
  const next = `${database}.new`
  for (const name of [next, `${next}-journal`, `${next}-wal`]) Fs.rmSync(name, { force: true })
  unlock(next)
  const db = new sqlite.Database(next)
  try {
    for (const pragma of pragmas) db.all(`pragma ${pragma}`)
    for (const statement of schema.split(";")) {
      db.run(statement, statement.includes("?") ? StorageState.valuesOf(StorageState.empty) : [])
    }
    // Closing would also checkpoint, but would not report a disk error.
    db.all("pragma wal_checkpoint(truncate)")
  } finally {
    db.close()
  }
  closeToOthers(next)
  Fs.renameSync(next, database)
  syncDirectory(dirname(database))
}

/**
 * Opens the database for writing. On return, its contents and the directory entry of its write-ahead log are synced.
 */
export const openToWrite = (database: string): Database => {
  const db = new sqlite.Database(database, { fileMustExist: true })
  try {
    for (const pragma of pragmas) db.all(`pragma ${pragma}`)
    db.all("pragma wal_checkpoint(truncate)")
    closeToOthers(database)
    syncDirectory(dirname(database))
  } catch (error) {
    db.close()
    throw error
  }
  return db
}
