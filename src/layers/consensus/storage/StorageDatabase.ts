/**
 * Raft storage in a directory: one SQLite database, its write-ahead log and a mark file. Synchronous;
 * `RaftOperations.ts` runs it on a worker thread. The caller must hold the directory lock.
 *
 * In WAL mode a commit takes one sync; with a rollback journal it would take three or four.
 */
import * as Fs from "node:fs"
import { initial } from "../../../core/raft/Configuration.ts"
import type { Entry, HardState, Snapshot, Stored } from "../../../core/raft/Entry.ts"
import type { StoredWrite } from "../../../services/consensus/RaftStorage.ts"
import { SqliteConnection } from "../../sqlite/SqliteConnection.ts"
import { Damage, faultOf } from "../../sqlite/SqliteErrors.ts"
import { applicationId, create, type Files, filesIn, formatVersion, openToWrite } from "./StorageFiles.ts"
import * as StorageMark from "./StorageMark.ts"
import { damaged, messageOf, Refusal, refused, tooNew, Unwritten } from "./StorageRefusal.ts"
import { columnsOf, entryOf, type Row, snapshotOf, sumOf, sumOfSnapshot, textOf } from "./StorageRows.ts"
import { columns, empty, type State, stateOf, sumOfState, valuesOf } from "./StorageState.ts"

interface Read {
  readonly format: number
  readonly state: State
  readonly snapshot: Snapshot
  readonly entries: ReadonlyArray<Entry>
  readonly rest: Pick<Stored, "tip">
}

/** For a node that has never stored a snapshot. */
const noSnapshot: Snapshot = { index: 0, term: 0, configuration: initial([]), data: new Uint8Array(0) }

/**
 * Reads and verifies a whole storage without modifying it. Any damage causes a refusal.
 *
 * Returns null if there is no storage yet. Throws a `Refusal`.
 */
export const readStorage = ({ database, mark: markFile }: Files, formatMax: number = formatVersion): Read | null => {
  try {
    const mark = StorageMark.read(markFile)
    if (mark === "damaged") throw damaged(markFile, "checksum mismatch")
    if (!Fs.existsSync(database)) {
      if (mark === null || mark.writes === 0) return null
      throw damaged(database, "the file is missing")
    }
    if (mark === null) throw damaged(markFile, "the file is missing")
    if (Fs.statSync(database).size === 0) throw damaged(database, "the file is empty")
    return SqliteConnection.inspect(database, (db) => readAll(db, database, mark, formatMax))
  } catch (cause) {
    if (cause instanceof Refusal) throw cause
    const fault = faultOf(cause)
    if (fault !== null && fault !== "damaged" && fault !== "statement") throw refused(database, cause)
    throw damaged(database, cause instanceof Damage ? cause.finding : messageOf(cause))
  }
}

const readAll = (db: SqliteConnection, file: string, mark: StorageMark.Mark, formatMax: number): Read => {
  const pragma = (name: string) => Object.values(db.all<Row>(`pragma ${name}`)[0] ?? {})[0]
  if (pragma("application_id") !== applicationId) throw damaged(file, "not a hostless database")
  const version = pragma("user_version")
  if (typeof version !== "number" || version < 1) throw damaged(file, "no format version")
  if (version > formatMax) throw tooNew(file, version)
  const verdict = pragma("integrity_check(1)")
  if (verdict !== "ok") throw damaged(file, String(verdict))

  const states = db.all<Row>("select * from state")
  const state = states.length === 1 ? stateOf(states[0]!) : null
  if (state === null) throw damaged(file, "checksum mismatch in the state row")
  const isBehind = state.writes < mark.writes || (state.writes === mark.writes && sumOfState(state) !== mark.sum)
  if (isBehind) throw damaged(file, `truncated: ${mark.writes} commits were synced, but ${state.writes} remain`)
  return {
    format: version,
    state,
    snapshot: readSnapshot(db, file, state),
    entries: readEntries(db, file, state),
    rest: readTip(db)
  }
}

/** A damaged tip is left out, because it can be computed again from the log. */
const readTip = (db: SqliteConnection): Pick<Stored, "tip"> => {
  if (db.all("select 1 from sqlite_master where name = 'tip'").length === 0) return {}
  const { data, sum } = db.all<Row>("select * from tip")[0] ?? {}
  return data instanceof Uint8Array && sum === sumOf([], data) ? { tip: data } : {}
}

const readSnapshot = (db: SqliteConnection, file: string, state: State): Snapshot => {
  const rows = db.all<Row>("select * from snapshot")
  if (rows.length === 0 && state.snapshotSum === 0 && state.snapshotIndex === 0) return noSnapshot
  const snapshot = rows.length === 1 ? snapshotOf(rows[0]!) : null
  const fits = snapshot !== null && rows[0]!["sum"] === state.snapshotSum &&
    snapshot.index === state.snapshotIndex && snapshot.term === state.snapshotTerm
  if (!fits) throw damaged(file, "checksum mismatch in the snapshot")
  return snapshot
}

const readEntries = (db: SqliteConnection, file: string, state: State): ReadonlyArray<Entry> => {
  const entries: Array<Entry> = []
  let sum = state.baseSum
  for (const row of db.all<Row>("select * from entries order by id")) {
    const entry = entryOf(row, sum)
    const index = state.snapshotIndex + entries.length + 1
    if (entry === null || entry.index !== index || entry.term > state.term) {
      throw damaged(file, `entry ${index} is invalid`)
    }
    sum = row["sum"] as number
    entries.push(entry)
  }
  const last = state.snapshotIndex + entries.length
  if (last !== state.lastIndex || sum !== state.lastSum) throw damaged(file, `the entries end unexpectedly at ${last}`)
  return entries
}

const insertEntry = "insert into entries values (?, ?, ?, ?, ?)"
const updateState = `update state set ${columns.map((name) => `${name} = ?`).join(", ")} where id = 1`
const replaceSnapshot = "insert or replace into snapshot values (1, ?, ?, ?, ?, ?)"
/** Created by the first commit. */
const createTip = "create table if not exists tip (id integer primary key, data blob, sum integer)"
/** The table exists from the commit that asks for a scrub until that is done, so a crash cannot skip it. */
const requestScrub = "create table if not exists scrub (id integer primary key)"
const findScrub = "select 1 from sqlite_master where name = 'scrub'"

/** A bug in the caller: a write that is inconsistent with earlier ones. */
export class Misuse extends Error {}

const hardStateOf = ({ commitIndex, term, vote }: State): HardState => ({ term, vote, commit: commitIndex })

/** Null if nothing was ever written. */
export const storedOf = (read: Read | null): Stored | null =>
  read === null || read.state.writes === 0
    ? null
    : { hardState: hardStateOf(read.state), snapshot: read.snapshot, entries: read.entries, ...read.rest }

export class StorageDatabase {
  private stored: Stored | null
  private readonly files: Files
  private readonly db: SqliteConnection
  private readonly mark: StorageMark.Marker
  private state: State
  private hasTipTable = false
  private owesScrub = false

  /** Throws a `Refusal`. Damaged files are left untouched. */
  constructor(directory: string) {
    this.files = filesIn(directory)
    const read = readStorage(this.files)
    this.state = read?.state ?? empty
    this.stored = storedOf(read)
    try {
      if (read === null) create(this.files)
      this.db = openToWrite(this.files.database)
      this.mark = StorageMark.open(this.files.mark)
      // A commit that a crash left unsynced has been read too, and opening for writing has now synced it.
      this.setMark()
      if (this.db.all(findScrub).length > 0) this.scrub()
    } catch (cause) {
      throw refused(this.files.database, cause)
    }
  }

  /**
   * The contents at the time of opening, or null if nothing was ever written. Returns them only once, to free the
   * memory.
   */
  load(): Stored | null {
    const { stored } = this
    this.stored = null
    return stored
  }

  /**
   * Stores the writes in one synced commit. After an `Unwritten`, nothing has changed and the call may be repeated. After any
   * other error, only `close` may be called.
   */
  write(writes: ReadonlyArray<StoredWrite>): void {
    const { hasTipTable, state: before } = this
    let isCommitted = false
    try {
      this.db.transaction(() => {
        for (const write of writes) this.apply(write)
        if (this.state === before) return
        this.addTipTable()
        this.state = { ...this.state, writes: this.state.writes + 1 }
        this.db.run(updateState, valuesOf(this.state))
        this.owesScrub ||= writes.some((write) => write.scrubs)
        if (this.owesScrub) this.db.exec(requestScrub)
      })
      if (this.state === before) return
      isCommitted = true
      this.setMark()
      if (this.owesScrub) this.scrub()
    } catch (cause) {
      if (cause instanceof Misuse || cause instanceof Refusal) throw cause
      const refusal = refused(this.files.database, cause)
      const fault = faultOf(cause)
      if (fault !== "full" && fault !== "io") throw refusal
      // A scrub that has failed is repeated after the next commit.
      if (isCommitted) return
      this.state = before
      this.hasTipTable = hasTipTable
      throw new Unwritten(refusal, `${this.files.database} cannot be written, because its disk is full or failing`)
    }
  }

  /** Checkpoints if that is due. `bytes` is the size of the last write. */
  maintain(bytes: number): void {
    if (this.db.isCheckpointDue(bytes)) this.db.checkpoint()
  }

  close(): void {
    this.db.close()
    this.mark.close()
  }

  /** Deleted rows stay in free pages and in the write-ahead log. This rebuilds the database and empties that log. */
  private scrub(): void {
    this.db.exec("vacuum; drop table scrub")
    this.db.emptyLog()
    this.owesScrub = false
  }

  private setMark(): void {
    this.mark.set({ writes: this.state.writes, sum: sumOfState(this.state) })
  }

  private apply({ entries, hardState, keepTo, snapshot, tip }: StoredWrite): void {
    if (hardState !== null) this.remember(hardState)
    if (snapshot !== null) this.compact(snapshot)
    if (keepTo < this.state.lastIndex) this.cut(Math.max(keepTo, this.state.snapshotIndex))
    for (const entry of entries) this.append(entry)
    if (tip !== undefined) this.keepTip(tip)
  }

  private addTipTable(): void {
    if (!this.hasTipTable) this.db.exec(createTip)
    this.hasTipTable = true
  }

  private keepTip(tip: Uint8Array): void {
    this.addTipTable()
    this.db.run("insert or replace into tip values (1, ?, ?)", [tip, sumOf([], tip)])
    // A new state object makes `write` commit.
    this.state = { ...this.state }
  }

  private remember({ commit, term, vote }: HardState): void {
    const before = this.state.term
    if (term < before || (vote !== null && term === 0)) throw new Misuse(`term ${term} after term ${before}`)
    this.state = { ...this.state, term, vote, commitIndex: commit }
  }

  /** Replaces all entries up to the snapshot's index. */
  private compact(snapshot: Snapshot): void {
    const { baseSum, lastIndex, lastSum, snapshotIndex } = this.state
    const { data, index, term } = snapshot
    if (index < snapshotIndex) throw new Misuse(`snapshot ${index} after snapshot ${snapshotIndex}`)
    const sum = sumOfSnapshot(snapshot)
    const base = index === snapshotIndex ? baseSum : index <= lastIndex ? this.sumAt(index) : sum
    this.db.run(replaceSnapshot, [index, term, textOf(snapshot.configuration), data, sum])
    this.db.run("delete from entries where id <= ?", [index])
    this.state = {
      ...this.state,
      snapshotIndex: index,
      snapshotTerm: term,
      snapshotSum: sum,
      baseSum: base,
      lastIndex: Math.max(index, lastIndex),
      lastSum: index < lastIndex ? lastSum : base
    }
  }

  /** Drops the entries after `index`. */
  private cut(index: number): void {
    const { baseSum, snapshotIndex } = this.state
    const lastSum = index === snapshotIndex ? baseSum : this.sumAt(index)
    this.db.run("delete from entries where id > ?", [index])
    this.state = { ...this.state, lastIndex: index, lastSum }
  }

  private append(entry: Entry): void {
    const { lastIndex, lastSum, term } = this.state
    if (entry.term > term) throw new Misuse(`entry ${entry.index} has a term that has not been stored`)
    if (entry.index !== lastIndex + 1) throw new Misuse(`entry ${entry.index} after entry ${lastIndex}`)
    const { data, kind, sum } = columnsOf(entry, lastSum)
    this.db.run(insertEntry, [entry.index, entry.term, kind, data, sum])
    this.state = { ...this.state, lastIndex: entry.index, lastSum: sum }
  }

  private sumAt(index: number): number {
    return this.db.all<{ readonly sum: number }>("select sum from entries where id = ?", [index])[0]!.sum
  }
}
