/**
 * A connection to a SQLite file. Every file is opened here. Synchronous; `SqliteWorker.ts` runs it on a thread.
 *
 * **The lock.** Another SQLite program would take an unlocked write-ahead log for one that a crash has left, and delete it.
 * So a file is locked while it is open. Closing any handle of the file would drop that lock: see `LockedFiles.ts`.
 *
 * **Deleted files.** Writes to a deleted file succeed, and are lost when it is closed. So a commit counts only if the file
 * and its log still have their names afterwards.
 */
import * as Fs from "node:fs"
import { dirname } from "node:path"
import { DatabaseSync, type SQLInputValue, type StatementSync } from "node:sqlite"
import type { SqlValue } from "../../core/storage/Sql.ts"
import { damaged, faultOf, Loss, problemOf } from "./SqliteErrors.ts"

export type Values = ReadonlyArray<SqlValue | bigint | boolean>

/**
 * - `exclusive`: other processes are locked out, and the caller checkpoints. This process may connect again.
 * - `shared`: SQLite's ordinary locks and automatic checkpoints, for a file that several processes use.
 * - `read-only`: takes no lock, so the caller must own the file.
 */
export type Access = "exclusive" | "read-only" | "shared"

const system = process.platform === "win32" ? "win32" : "unix"

/**
 * `unix-excl` holds its lock from the first read until the last connection closes, and keeps the log's index in this
 * process's memory. Windows has no such mode, so other programs join SQLite's ordinary locking there. With `psow=0`, no
 * write shares a sector with an earlier commit.
 */
const parameters: Readonly<Record<Access, string>> = {
  "exclusive": `mode=rw&psow=0&vfs=${system === "unix" ? "unix-excl" : system}`,
  "shared": "mode=rw",
  "read-only": `mode=ro&vfs=${system}-none`
}

/** How long to wait for another program's query to end. */
const lockedWithinMs = 2_000
const checkpointAfterBytes = 4 * 1024 * 1024
/** Counting commits is cheaper than asking for the log's size after each. */
const commitsPerSizeCheck = 16

const exclusivePragmas = `
  pragma journal_mode = wal;
  pragma wal_autocheckpoint = 0;
  pragma journal_size_limit = ${checkpointAfterBytes / 2};
  -- On macOS, an ordinary sync leaves the data in the drive's cache.
  pragma fullfsync = on;
  -- Temporary files would hold copies of rows, and need a writable directory.
  pragma temp_store = memory`

export const syncDirectoryOf = (file: string): void => {
  // Windows cannot sync directories.
  if (system === "win32") return
  const handle = Fs.openSync(dirname(file), "r")
  try {
    Fs.fsyncSync(handle)
  } finally {
    Fs.closeSync(handle)
  }
}

/** SQLite would create a file that everybody can read. It gives a log the permissions of its file. */
export const createEmpty = (file: string): void => {
  if (!Fs.existsSync(file)) Fs.closeSync(Fs.openSync(file, "a", 0o600))
}

/** Null if nothing has that name. */
const inodeOf = (path: string): bigint | null => Fs.statSync(path, { bigint: true, throwIfNoEntry: false })?.ino ?? null

/** The driver binds every number as a float, and sums of floats would round the ids of rows. */
const bound = (value: Values[number]): SQLInputValue =>
  typeof value === "boolean" || Number.isSafeInteger(value) ? BigInt(value as boolean | number) : value

/** Statements that are built for each request would otherwise pile up. */
const statementsMax = 500

export class SqliteConnection {
  protected readonly logPath: string
  private readonly db: DatabaseSync
  private readonly statements = new Map<string, StatementSync>()
  private readonly inode: bigint | null
  /** Null if the file has no write-ahead log. */
  private logInode: bigint | null = null
  /** Set for good once the file or its log has lost its name. */
  private loss: Loss | null = null
  private commits = 0

  /** The file must exist. Call `prepare` before the first write. */
  constructor(readonly path: string, private readonly access: Access) {
    this.logPath = `${path}-wal`
    // The driver of earlier releases leaves its lock behind when it is killed.
    Fs.rmSync(`${path}.lock`, { recursive: true, force: true })
    this.db = new DatabaseSync(`file:${encodeURIComponent(path)}?${parameters[access]}`, { timeout: lockedWithinMs })
    this.inode = inodeOf(path)
    // Without this, reading the log needs shared memory, which needs locks.
    if (access === "read-only") this.exec("pragma locking_mode = exclusive")
  }

  /** Builds an exclusive file under another name, so that it never exists half-made. `fill` runs as one transaction. */
  static create(file: string, pragmas: string, fill: (created: SqliteConnection) => void): void {
    const next = `${file}.new`
    for (const path of [next, `${next}-journal`, `${next}-wal`]) Fs.rmSync(path, { force: true })
    createEmpty(next)
    const created = new SqliteConnection(next, "exclusive")
    try {
      created.prepare(pragmas)
      created.transaction(() => fill(created))
      // Closing would also checkpoint, but would not report a disk error.
      created.emptyLog()
    } finally {
      created.close()
    }
    Fs.renameSync(next, file)
    syncDirectoryOf(file)
  }

  /** Reads a file that the caller owns. If `read` throws, the file and its log stay as they are. */
  static inspect<A>(file: string, read: (connection: SqliteConnection) => A): A {
    const connection = new SqliteConnection(file, "read-only")
    const { logPath } = connection
    let result: A
    try {
      result = read(connection)
    } catch (error) {
      // Closing deletes a log in which SQLite can read nothing.
      const log = Fs.existsSync(logPath) ? Fs.readFileSync(logPath) : null
      connection.close()
      if (log !== null && !Fs.existsSync(logPath)) Fs.writeFileSync(logPath, log, { mode: 0o600, flush: true })
      throw error
    }
    connection.close()
    return result
  }

  /** The caller's `pragmas` come first, because some must precede the file's first write. */
  prepare(pragmas = ""): void {
    this.exec(`pragma synchronous = full; ${pragmas}`)
    if (this.access === "exclusive") this.exec(exclusivePragmas)
    // The first read takes the lock and opens the log.
    this.all("select 1 from sqlite_schema limit 1")
    this.logInode = inodeOf(this.logPath)
    if (this.access !== "exclusive") return
    // From here on, only this thread could be in the way.
    this.exec("pragma busy_timeout = 0")
    syncDirectoryOf(this.path)
  }

  /** Runs any number of statements, without values. */
  exec(sql: string): void {
    this.db.exec(sql)
  }

  all<Row>(sql: string, values: Values = []): Array<Row> {
    return this.statementOf(sql, false).all(...values.map(bound)) as Array<Row>
  }

  /** Returns the id of the last row that was inserted. */
  run(sql: string, values: Values = []): number {
    // The driver refuses to return a row's id as a number if it is above 2 ** 53.
    return Number(this.statementOf(sql, true).run(...values.map(bound)).lastInsertRowid)
  }

  /** On return, the changes are stored. After an error there are none, or no later transaction succeeds. */
  transaction<A>(change: () => A): A {
    this.checkNames()
    // An open handle would still write to files that the next start cannot open.
    Fs.accessSync(this.path, Fs.constants.W_OK)
    if (this.logInode !== null) Fs.accessSync(this.logPath, Fs.constants.W_OK)
    this.run("begin immediate")
    let result: A
    try {
      result = change()
      this.run("commit")
    } finally {
      if (this.db.isTransaction) this.exec("rollback")
    }
    this.commits++
    this.checkNames()
    return result
  }

  /** `bytes` is the size of the last transaction's rows. */
  isCheckpointDue(bytes: number): boolean {
    if (this.access !== "exclusive" || this.loss !== null) return false
    if (this.commits < commitsPerSizeCheck && bytes < checkpointAfterBytes / commitsPerSizeCheck) return false
    this.commits = 0
    this.checkNames()
    return Fs.statSync(this.logPath).size > checkpointAfterBytes
  }

  /** Moves the write-ahead log into the database. The next commit reuses the log. */
  checkpoint(): void {
    this.moveLog("full")
  }

  /** Like `checkpoint`, and leaves the log empty. */
  emptyLog(): void {
    this.moveLog("truncate")
  }

  close(): void {
    this.db.close()
  }

  private moveLog(mode: "full" | "truncate"): void {
    // The log may be all that a replacement of the file lacks.
    this.checkFileName()
    const [result] = this.all<{ readonly busy: number }>(`pragma wal_checkpoint(${mode})`)
    // SQLite reports a reader that is in the way in the result, not as an error.
    if (result?.busy !== 0) throw new Error("another connection is reading it")
  }

  private checkFileName(): void {
    if (inodeOf(this.path) === this.inode) return
    this.loss = new Loss(
      `${this.path} was deleted, moved or replaced while it was in use, so nothing more can be saved.`,
      "Stop this process, put the file back, and start it again."
    )
    throw this.loss
  }

  protected checkNames(): void {
    if (this.loss !== null) throw this.loss
    this.checkFileName()
    if (this.logInode === null || inodeOf(this.logPath) === this.logInode) return
    let advice = "Its contents were rescued. Restart this process."
    try {
      // The earlier commits now exist only behind this process's handle.
      this.checkpoint()
    } catch (error) {
      advice = `${problemOf(this.path, error)} Stop this process without killing it, so that it can rescue the log.`
    }
    this.loss = new Loss(
      `The write-ahead log ${this.logPath} was deleted or replaced while it was in use, so nothing more can be saved.`,
      advice
    )
    throw this.loss
  }

  private statementOf(sql: string, readBigInts: boolean): StatementSync {
    const statement = this.statements.get(sql) ?? this.compile(sql)
    statement.setReadBigInts(readBigInts)
    return statement
  }

  private compile(sql: string): StatementSync {
    if (this.statements.size >= statementsMax) this.statements.clear()
    try {
      const statement = this.db.prepare(sql)
      this.statements.set(sql, statement)
      return statement
    } catch (error) {
      // Our SQL compiles unless a table or a column is missing.
      throw faultOf(error) === "statement" ? damaged(this.path, (error as Error).message) : error
    }
  }
}
