/**
 * The embedded storage's file: creating, opening, transactions and checkpoints. Synchronous; `sqliteThreadMain.ts` runs
 * it on a worker thread. The caller must own the file.
 *
 * **The lock.** Another SQLite program would take the write-ahead log for one that a crash has left, and delete it. So the
 * file is locked while it is open. Closing any handle of the file would drop that lock: see `LockedFiles.ts`.
 *
 * **Erasure.** With `secure_delete`, SQLite zeroes a deleted row and the pages that it frees. But when it moves rows
 * between pages, it leaves copies in the unused middle of a page, which it never clears. `VACUUM` would, but it rewrites
 * the whole file. So every checkpoint clears the middle of the pages that it has written. The write-ahead log still names
 * those pages after a crash, so the first checkpoint after it makes up for one that was cut short.
 */
import * as Fs from "node:fs"
import { dirname } from "node:path"
import { DatabaseSync, type SQLInputValue, type StatementSync } from "node:sqlite"
import type { SqlValue } from "../../../core/storage/Sql.ts"
import { damageIn, pageBytes, pagesIn } from "./WriteAheadLog.ts"

export type Values = ReadonlyArray<SqlValue | boolean>

/** The file as it was at one moment. Close it soon: the write-ahead log grows until then. */
export interface Snapshot {
  all<Row>(sql: string, values?: Values): Array<Row>
  close(): void
}

/** The file cannot be used until somebody acts. The message is complete. */
export class Refusal extends Error {}

/** "hscs", the application id of these files (SQLite file format, offset 68). */
const applicationId = 0x68736373
/** The first byte of a page that holds rows. */
const tableLeaf = 0x0d
const checkpointAfterBytes = 4 * 1024 * 1024
/** Counting commits is cheaper than asking for the log's size after each. */
const commitsPerSizeCheck = 16
/** How long opening waits for another program's query to end. */
const lockedWithinMs = 2_000
/** SQLITE_BUSY */
const busy = 5

const pragmas = [
  `page_size = ${pageBytes}`,
  "journal_mode = wal",
  "synchronous = full",
  // On macOS, an ordinary sync leaves the data in the drive's cache.
  "fullfsync = on",
  "secure_delete = on",
  // Temporary files would hold copies of rows, and need a writable directory.
  "temp_store = memory",
  "wal_autocheckpoint = 0",
  `journal_size_limit = ${checkpointAfterBytes / 2}`,
  // Other pages begin with a page number. Below this limit, none can be taken for a page of rows.
  `max_page_count = ${tableLeaf * 2 ** 24 - 1}`
]

const withFile = <A>(path: string, flags: string, use: (handle: number) => A): A => {
  const handle = Fs.openSync(path, flags, 0o600)
  try {
    return use(handle)
  } finally {
    Fs.closeSync(handle)
  }
}

const syncDirectoryOf = (file: string): void => {
  // Windows cannot sync directories.
  if (process.platform !== "win32") withFile(dirname(file), "r", Fs.fsyncSync)
}

/**
 * `unix-excl` locks out other processes from the first read until the last connection closes, and keeps the log's index
 * in this process's memory. Windows has no such mode, so other programs join SQLite's ordinary locking there. With
 * `psow=0`, no write shares a sector with an earlier commit.
 */
const parameters = `vfs=${process.platform === "win32" ? "win32" : "unix-excl"}&mode=rw&psow=0`

const connect = (file: string, timeoutMs = 0): DatabaseSync =>
  new DatabaseSync(`file:${encodeURIComponent(file)}?${parameters}`, { timeout: timeoutMs })

/** Builds the file under another name, so that it never exists half-made. */
const create = (file: string, format: number, schema: string): void => {
  const next = `${file}.new`
  for (const path of [next, `${next}-journal`, `${next}-wal`]) Fs.rmSync(path, { force: true })
  // SQLite would create a file that everybody can read. It gives the log the file's permissions.
  withFile(next, "a", () => {})
  const db = connect(next)
  try {
    for (const pragma of pragmas) db.exec(`pragma ${pragma}`)
    db.exec(`begin; pragma application_id = ${applicationId}; pragma user_version = ${format}; ${schema}; commit`)
    // Closing would also checkpoint, but would not report a disk error.
    db.exec("pragma wal_checkpoint(truncate)")
  } finally {
    db.close()
  }
  Fs.renameSync(next, file)
}

export const damaged = (file: string, cause: string): Refusal =>
  new Refusal(`${file} is damaged: ${cause}. Restore it from a backup.`)

/** Reads the header by hand, so that SQLite never touches another program's file. */
const checkHeader = (file: string): void => {
  const header = Buffer.alloc(100)
  const length = withFile(file, "r", (handle) => Fs.readSync(handle, header))
  if (length === 0) throw damaged(file, "the file is empty")
  if (header.toString("latin1", 0, 16) !== "SQLite format 3\0" || header.readUInt32BE(68) !== applicationId) {
    throw new Refusal(`${file} is damaged, or is not a storage of hostless. Restore it from a backup, or move it away.`)
  }
}

const checkLog = (log: string): void => {
  const offset = Fs.existsSync(log) ? damageIn(Fs.readFileSync(log)) : null
  if (offset === null) return
  throw new Refusal(
    `${log} is damaged at byte ${offset}, so the moves that were saved after it cannot be read. Restore a backup. `
      + `Or, to continue without those moves, shorten that file to ${offset} bytes.`
  )
}

const zeros = Buffer.alloc(pageBytes)

/** Zeroes the space between a page's cell pointers and its cells. A torn write can change nothing else. */
const clearUnusedSpace = (database: number, pages: Iterable<number>): void => {
  const page = Buffer.alloc(pageBytes)
  for (const number of pages) {
    const offset = (number - 1) * pageBytes
    // The first page holds only the schema.
    if (number <= 1 || Fs.readSync(database, page, 0, pageBytes, offset) < pageBytes || page[0] !== tableLeaf) continue
    const start = 8 + 2 * page.readUInt16BE(3)
    const unused = page.subarray(start, page.readUInt16BE(5))
    if (zeros.compare(unused, 0, unused.length, 0, unused.length) === 0) continue
    Fs.writeSync(database, zeros, 0, unused.length, offset + start)
  }
  Fs.fsyncSync(database)
}

/** SQLite reports most failures of the disk with the same words, so this repeats it to learn the cause. */
const diskProblemOf = (file: string): string | null => {
  const path = `${file}.probe`
  try {
    Fs.writeFileSync(path, Buffer.alloc(64 * 1024), { mode: 0o600, flush: true })
    return null
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    return code === "ENOSPC" || code === "EDQUOT" ? "its disk is full" : message
  } finally {
    Fs.rmSync(path, { force: true })
  }
}

/** Describes an error of the driver or the disk. */
export const problemOf = (file: string, error: unknown): string => {
  const { code, message } = error as NodeJS.ErrnoException
  if (error instanceof Refusal) return message
  if (((error as { errcode?: number }).errcode ?? 0) % 256 === busy) {
    return `Cannot lock ${file}. Close the program that has it open, such as a database viewer. `
      + "If there is none, move the file to a volume that supports file locks."
  }
  if (/malformed|not a database|no such (?:table|column)/.test(message)) return damaged(file, message).message
  const isFull = code === "ENOSPC" || code === "EDQUOT" || /disk is full/.test(message)
  const cause = isFull ? "its disk is full" : /disk I\/O error/.test(message) ? diskProblemOf(file) : null
  return `Cannot use ${file}: ${cause ?? message}.`
}

/** The driver binds every number as a float, and sums of floats would round the ids of rows. */
const bound = (value: Values[number]): SQLInputValue =>
  typeof value === "boolean" || Number.isSafeInteger(value) ? BigInt(value as boolean | number) : value

export class SqliteFile {
  /** The format that the file has. */
  readonly format: number
  private readonly db: DatabaseSync
  /** The file's handle for clearing pages. It stays open as long as the lock is needed. */
  private readonly handle: number
  private readonly snapshots = new Set<Snapshot>()
  private readonly statements = new Map<string, StatementSync>()
  private commits = 0
  /** The pages of a checkpoint that has failed, which the log may no longer name. */
  private readonly uncleared = new Set<number>()

  /** Creates the file with this `format` and `schema` if it is missing. Call `prepare` before the first write. */
  constructor(readonly path: string, format: number, schema: string) {
    if (Fs.statSync(path, { throwIfNoEntry: false }) === undefined) {
      if (Fs.existsSync(`${path}-wal`)) throw damaged(path, "the file is missing, but its write-ahead log is there")
      create(path, format, schema)
    }
    checkHeader(path)
    checkLog(`${path}-wal`)
    // The driver of earlier releases leaves its lock behind when it is killed.
    Fs.rmSync(`${path}.lock`, { recursive: true, force: true })
    this.db = connect(path, lockedWithinMs)
    this.format = this.db.prepare("pragma user_version").get()!["user_version"] as number
    this.db.exec("pragma busy_timeout = 0")
    this.handle = Fs.openSync(path, "r+")
  }

  /** Whether a snapshot is open. `checkpoint` and `scrub` must wait until none is. */
  get hasSnapshots(): boolean {
    return this.snapshots.size > 0
  }

  /** Sees exactly the commits before this call. Writes do not wait for it. */
  openSnapshot(): Snapshot {
    // A read-only connection would not share the lock and the log's index.
    const db = connect(this.path)
    try {
      // A transaction takes its snapshot at its first read.
      db.exec("pragma query_only = on; pragma temp_store = memory; begin; select 1 from sqlite_schema limit 1")
    } catch (error) {
      db.close()
      throw error
    }
    const statements = new Map<string, StatementSync>()
    const snapshot: Snapshot = {
      all: <Row>(sql: string, values: Values = []) => {
        const statement = statements.get(sql) ?? db.prepare(sql)
        statements.set(sql, statement)
        return statement.all(...values.map(bound)) as Array<Row>
      },
      close: () => {
        if (this.snapshots.delete(snapshot)) db.close()
      }
    }
    this.snapshots.add(snapshot)
    return snapshot
  }

  prepare(): void {
    for (const pragma of pragmas) this.db.exec(`pragma ${pragma}`)
    syncDirectoryOf(this.path)
  }

  all<Row>(sql: string, values: Values = []): Array<Row> {
    return this.statementOf(sql, false).all(...values.map(bound)) as Array<Row>
  }

  /** Returns the id of the last row that was inserted. */
  run(sql: string, values: Values = []): number {
    // The driver refuses to return a row's id as a number if it is above 2 ** 53.
    return Number(this.statementOf(sql, true).run(...values.map(bound)).lastInsertRowid)
  }

  /** On return, the changes are synced. After an error there are none. */
  transaction<A>(change: () => A): A {
    this.run("begin")
    try {
      const result = change()
      this.run("commit")
      this.commits++
      return result
    } finally {
      if (this.db.isTransaction) this.db.exec("rollback")
    }
  }

  /** `bytes` is the size of the last transaction's rows. */
  isCheckpointDue(bytes: number): boolean {
    if (this.commits < commitsPerSizeCheck && bytes < checkpointAfterBytes / commitsPerSizeCheck) return false
    this.commits = 0
    return Fs.statSync(`${this.path}-wal`).size > checkpointAfterBytes
  }

  /** Moves the write-ahead log into the database. The next commit reuses the log. */
  checkpoint(): void {
    for (const page of withFile(`${this.path}-wal`, "r", pagesIn)) this.uncleared.add(page)
    this.moveLog("full")
    clearUnusedSpace(this.handle, this.uncleared)
    this.uncleared.clear()
  }

  /** On return, neither file holds the bytes of deleted rows. */
  scrub(): void {
    this.checkpoint()
    // The cached pages still have their copies, and would write them again.
    this.db.exec("pragma shrink_memory")
    this.moveLog("truncate")
    withFile(`${this.path}-wal`, "r+", Fs.fsyncSync)
  }

  /** Closing moves the write-ahead log into the database, so call `scrub` first. */
  close(): void {
    for (const snapshot of this.snapshots) snapshot.close()
    this.db.close()
    Fs.closeSync(this.handle)
  }

  /** SQLite reports a reader that is in the way in the result, not as an error. */
  private moveLog(mode: "full" | "truncate"): void {
    const [result] = this.all<{ readonly busy: number }>(`pragma wal_checkpoint(${mode})`)
    if (result?.busy !== 0) throw new Error("another connection is reading it")
  }

  private statementOf(sql: string, readBigInts: boolean): StatementSync {
    const statement = this.statements.get(sql) ?? this.db.prepare(sql)
    this.statements.set(sql, statement)
    statement.setReadBigInts(readBigInts)
    return statement
  }
}
