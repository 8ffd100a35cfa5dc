/** Reads and verifies a whole storage without modifying it. Any damage causes a refusal. */
import sqlite, { type Database } from "node-sqlite3-wasm"
import * as Fs from "node:fs"
import { initial } from "../../core/raft/Configuration.ts"
import type { Entry, Snapshot, Stored } from "../../core/raft/Entry.ts"
import { applicationId, type Files, formatVersion, unlock } from "./StorageFiles.ts"
import * as StorageMark from "./StorageMark.ts"
import { damaged, messageOf, Refusal, refused, tooNew } from "./StorageRefusal.ts"
import { entryOf, type Row, snapshotOf, sumOf } from "./StorageRows.ts"
import { type State, stateOf, sumOfState } from "./StorageState.ts"

export interface Read {
  readonly state: State
  readonly snapshot: Snapshot
  readonly entries: ReadonlyArray<Entry>
  readonly rest: Pick<Stored, "tip">
}

/** For a node that has never stored a snapshot. */
const noSnapshot: Snapshot = { index: 0, term: 0, configuration: initial([]), data: new Uint8Array(0) }

/** SQLite errors that indicate a disk problem rather than a damaged file. */
const ofTheDisk = /disk i\/o error|database or disk is full|readonly|could not open|unable to open|out of memory/i

/** Returns null if there is no storage yet. Throws a `Refusal`. */
export const read = ({ database, mark: markFile }: Files): Read | null => {
  try {
    const mark = StorageMark.read(markFile)
    if (mark === "damaged") throw damaged(markFile, "checksum mismatch")
    if (!Fs.existsSync(database)) {
      if (mark === null || mark.writes === 0) return null
      throw damaged(database, "the file is missing")
    }
    if (mark === null) throw damaged(markFile, "the file is missing")
    unlock(database)
    if (Fs.statSync(database).size === 0) throw damaged(database, "the file is empty")
    const db = new sqlite.Database(database, { readOnly: true })
    const whole = readAll(db, database, mark)
    // A refused database stays open until the thread exits, because closing it would make SQLite delete an unreadable
    // write-ahead log.
    db.close()
    return whole
  } catch (cause) {
    if (cause instanceof Refusal) throw cause
    const message = messageOf(cause)
    throw (cause as NodeJS.ErrnoException).code !== undefined || ofTheDisk.test(message)
      ? refused(database, cause)
      : damaged(database, message)
  }
}

const readAll = (db: Database, file: string, mark: StorageMark.Mark): Read => {
  const pragma = (name: string) => Object.values((db.get(`pragma ${name}`) ?? {}) as Row)[0]
  // Without this, reading the write-ahead log needs shared memory, which the driver does not support.
  pragma("locking_mode = exclusive")
  if (pragma("application_id") !== applicationId) throw damaged(file, "not a hostless database")
  const version = pragma("user_version")
  if (typeof version !== "number" || version < 1) throw damaged(file, "no format version")
  if (version > formatVersion) throw tooNew(file, version)
  const verdict = pragma("integrity_check(1)")
  if (verdict !== "ok") throw damaged(file, String(verdict))

  const states = db.all("select * from state") as Array<Row>
  const state = states.length === 1 ? stateOf(states[0]!) : null
  if (state === null) throw damaged(file, "checksum mismatch in the state row")
  const isBehind = state.writes < mark.writes || (state.writes === mark.writes && sumOfState(state) !== mark.sum)
  if (isBehind) throw damaged(file, `truncated: ${mark.writes} commits were synced, but ${state.writes} remain`)
  return { state, snapshot: readSnapshot(db, file, state), entries: readEntries(db, file, state), rest: readTip(db) }
}

/** A damaged tip is left out, because it can be computed again from the log. */
const readTip = (db: Database): Pick<Stored, "tip"> => {
  if (db.get("select 1 from sqlite_master where name = 'tip'") === null) return {}
  const { data, sum } = (db.get("select * from tip") ?? {}) as Row
  return data instanceof Uint8Array && sum === sumOf([], data) ? { tip: data } : {}
}

const readSnapshot = (db: Database, file: string, state: State): Snapshot => {
  const rows = db.all("select * from snapshot") as Array<Row>
  if (rows.length === 0 && state.snapshotSum === 0 && state.snapshotIndex === 0) return noSnapshot
  const snapshot = rows.length === 1 ? snapshotOf(rows[0]!) : null
  const fits = snapshot !== null && rows[0]!["sum"] === state.snapshotSum &&
    snapshot.index === state.snapshotIndex && snapshot.term === state.snapshotTerm
  if (!fits) throw damaged(file, "checksum mismatch in the snapshot")
  return snapshot
}

const readEntries = (db: Database, file: string, state: State): ReadonlyArray<Entry> => {
  const entries: Array<Entry> = []
  let sum = state.baseSum
  const statement = db.prepare("select * from entries order by id")
  try {
    for (const row of statement.iterate() as IterableIterator<Row>) {
      const entry = entryOf(row, sum)
      const index = state.snapshotIndex + entries.length + 1
      if (entry === null || entry.index !== index || entry.term > state.term) {
        throw damaged(file, `entry ${index} is invalid`)
      }
      sum = row["sum"] as number
      entries.push(entry)
    }
  } finally {
    statement.finalize()
  }
  const last = state.snapshotIndex + entries.length
  if (last !== state.lastIndex || sum !== state.lastSum) throw damaged(file, `the entries end unexpectedly at ${last}`)
  return entries
}
