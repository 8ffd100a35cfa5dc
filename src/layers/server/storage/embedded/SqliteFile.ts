/**
 * The embedded storage's file: creating and checking it, snapshots and erasure. The caller must own the file.
 *
 * **Erasure.** With `secure_delete`, SQLite zeroes a deleted row and the pages that it frees. But when it moves rows
 * between pages, it leaves copies in the unused middle of a page, which it never clears. `VACUUM` would, but it rewrites
 * the whole file. So every checkpoint clears the middle of the pages that it has written. The write-ahead log still names
 * those pages after a crash, so the first checkpoint after it makes up for one that was cut short.
 */
import * as Fs from "node:fs"
import { SqliteConnection, type Values } from "../../../sqlite/SqliteConnection.ts"
import { damaged, Refusal } from "../../../sqlite/SqliteErrors.ts"
import { damageIn, pageBytes, pagesIn } from "../../../sqlite/WriteAheadLog.ts"

/** The file as it was at one moment. Close it soon: the write-ahead log grows until then. */
export interface Snapshot {
  all<Row>(sql: string, values?: Values): Array<Row>
  close(): void
}

/** "hscs", the application id of these files (SQLite file format, offset 68). */
const applicationId = 0x68736373
/** The first byte of a page that holds rows. */
const tableLeaf = 0x0d

const pragmas = `
  pragma page_size = ${pageBytes};
  pragma secure_delete = on;
  -- Other pages begin with a page number. Below this limit, none can be taken for a page of rows.
  pragma max_page_count = ${tableLeaf * 2 ** 24 - 1}`

/** Reads the header by hand, so that SQLite never touches another program's file. */
const checkHeader = (file: string): void => {
  const header = Buffer.alloc(100)
  const handle = Fs.openSync(file, "r")
  let length: number
  try {
    length = Fs.readSync(handle, header)
  } finally {
    Fs.closeSync(handle)
  }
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

export class SqliteFile extends SqliteConnection {
  /** The format that the file has. */
  readonly format: number
  /** For clearing pages. Closing it would drop the lock. */
  private readonly handle: number
  /** It stays readable if the log is deleted. */
  private logHandle: number | null = null
  private readonly snapshots = new Set<Snapshot>()
  /** The pages of a checkpoint that has failed, which the log may no longer name. */
  private readonly uncleared = new Set<number>()

  /** Creates the file with this `format` and `schema` if it is missing. Call `prepare` before the first write. */
  constructor(path: string, format: number, schema: string) {
    if (Fs.statSync(path, { throwIfNoEntry: false }) === undefined) {
      if (Fs.existsSync(`${path}-wal`)) throw damaged(path, "the file is missing, but its write-ahead log is there")
      const contents = `pragma application_id = ${applicationId}; pragma user_version = ${format}; ${schema}`
      SqliteConnection.create(path, pragmas, (created) => created.exec(contents))
    }
    checkHeader(path)
    checkLog(`${path}-wal`)
    super(path, "exclusive")
    this.format = this.all<{ readonly user_version: number }>("pragma user_version")[0]!.user_version
    this.handle = Fs.openSync(path, "r+")
  }

  override prepare(): void {
    super.prepare(pragmas)
    this.logHandle = Fs.openSync(this.logPath, "r+")
  }

  /** Whether a snapshot is open. `checkpoint` and `scrub` must wait until none is. */
  get hasSnapshots(): boolean {
    return this.snapshots.size > 0
  }

  /** Sees exactly the commits before this call. Writes do not wait for it. */
  openSnapshot(): Snapshot {
    // The second connection finds the files by their names.
    this.checkNames()
    const reader = new SqliteConnection(this.path, "exclusive")
    try {
      // A transaction takes its snapshot at its first read.
      reader.exec("pragma query_only = on; pragma temp_store = memory; begin; select 1 from sqlite_schema limit 1")
    } catch (error) {
      reader.close()
      throw error
    }
    const snapshot: Snapshot = {
      all: (sql, values) => reader.all(sql, values),
      close: () => {
        if (this.snapshots.delete(snapshot)) reader.close()
      }
    }
    this.snapshots.add(snapshot)
    return snapshot
  }

  override checkpoint(): void {
    for (const page of pagesIn(this.log)) this.uncleared.add(page)
    super.checkpoint()
    clearUnusedSpace(this.handle, this.uncleared)
    this.uncleared.clear()
  }

  /** On return, neither file holds the bytes of deleted rows. */
  scrub(): void {
    this.checkpoint()
    // The cached pages still have their copies, and would write them again.
    this.exec("pragma shrink_memory")
    this.emptyLog()
    Fs.fsyncSync(this.log)
  }

  /** Closing moves the write-ahead log into the database, so call `scrub` first. */
  override close(): void {
    for (const snapshot of this.snapshots) snapshot.close()
    if (this.logHandle !== null) Fs.closeSync(this.logHandle)
    super.close()
    Fs.closeSync(this.handle)
  }

  private get log(): number {
    if (this.logHandle === null) throw new Error("it has not been prepared for writing")
    return this.logHandle
  }
}
