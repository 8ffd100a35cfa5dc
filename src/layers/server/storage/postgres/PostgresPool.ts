/**
 * A runner's connections to PostgreSQL. Unlike the driver's pool, it keeps them all on one server: after a failover, a
 * connection that still read from the old primary would make the registry seem to go backwards.
 */
import type Pg from "pg"
import type { Access } from "../../../../core/cluster/StorageHealth.ts"
import { close, type Connection } from "./PostgresConnect.ts"
import { codeOf, isFromServer, standby } from "./PostgresErrors.ts"
import { preambleLength, preambleOf } from "./PostgresPreamble.ts"
import { type BoundStatements, pieceLength, type Statements, uploadsOf } from "./PostgresValues.ts"

export type Rows = ReadonlyArray<Record<string, unknown>>

/** The idle connections that are never closed. The second writer saves a takeover from having to connect first. */
const kept: Record<Access, number> = { read: 1, write: 2 }
const spareForMs = 5_000

interface Idle {
  readonly client: Pg.Client
  readonly sinceMs: number
}

interface Result {
  readonly rows: Rows
}

/** A pooler can switch to a standby without closing the connection. */
const checkPrimary = ({ rows }: Result): void => {
  if (rows[0]!["isStandby"] === true) throw standby()
}

/** The driver returns one result for each statement, if there are several. */
const query = (client: Pg.Client, statements: string): Promise<ReadonlyArray<Result>> =>
  client.query(statements) as unknown as Promise<ReadonlyArray<Result>>

const send = async (client: Pg.Client, preamble: string, text: string): Promise<Rows> => {
  const results = await query(client, `${preamble};${text}`)
  checkPrimary(results[preambleLength - 1]!)
  return results.at(-1)!.rows
}

/**
 * Only the last query takes locks. Small values travel with it, in one packet and one round trip. Larger ones go first, a
 * piece at a time, so that they never fill a slow link's queue ahead of other connections.
 */
const sendBound = async (client: Pg.Client, preamble: string, statements: BoundStatements): Promise<Rows> => {
  const { stream } = client.connection
  const uploads = uploadsOf(statements)
  stream.cork()
  const begun = query(client, `BEGIN;${preamble}`)
  for (const upload of uploads.slice(0, -1)) {
    stream.uncork()
    await Promise.all([begun, client.query(upload)])
    stream.cork()
  }
  const answers = Promise.all([begun, client.query(uploads.at(-1)!), query(client, `${statements.text};COMMIT`)])
  stream.uncork()
  const [, uploaded, results] = await answers
  checkPrimary(uploaded)
  return results.at(-2)!.rows
}

/** It opens a connection for each concurrent request, so its callers limit how many they make. */
export class Pool {
  private readonly idle: Record<Access, Array<Idle>> = { read: [], write: [] }
  /** Open connections, and whether each may be used again. */
  private readonly open = new Map<Pg.Client, boolean>()
  private readonly transfers = new Set<Pg.Client>()
  private instance = ""
  /** That of the first connection. Behind a pooler, a later one may have what another client has left. */
  private searchPath = ""
  private isClosed = false

  constructor(private readonly connect: () => Promise<Connection>, private readonly nowMs: () => number) {}

  /** Whether a large request or answer is on its way. */
  get isTransferring(): boolean {
    return this.transfers.size > 0
  }

  /**
   * Runs the statements as one transaction, and returns the rows of the last. They travel in one message, so the server
   * never holds a lock while it waits for this process. It fails once the server has been silent for `withinMs`.
   */
  async run(access: Access, statements: Statements, withinMs: number): Promise<Rows> {
    const client = this.idle[access].pop()?.client ?? await this.add()
    const unwatch = this.watch(client, withinMs)
    const preamble = preambleOf({ kind: "ordinary", withinMs, searchPath: this.searchPath })
    const isBound = typeof statements !== "string"
    if (isBound && statements.values.some(({ length }) => length >= pieceLength - 1)) this.transfers.add(client)
    try {
      return await (isBound ? sendBound(client, preamble, statements) : send(client, preamble, statements))
    } catch (error) {
      // If one connection is dead, the others probably are too. A read-only one may have a writable successor.
      if (!isFromServer(error)) this.retireAll()
      else if (/^(?:25006|08|57P)/.test(codeOf(error))) this.drop(client)
      else if (isBound) await client.query("ROLLBACK").catch(() => this.drop(client))
      throw error
    } finally {
      unwatch()
      this.release(access, client)
    }
  }

  close(): void {
    this.isClosed = true
    for (const client of this.open.keys()) this.drop(client)
  }

  /** Breaks the connection, which fails its queries, if nothing arrives for `withinMs`. Returns a function that stops this. */
  private watch(client: Pg.Client, withinMs: number): () => void {
    const { stream } = client.connection
    const timer = setTimeout(() => stream.destroy(new Error(`no answer for ${withinMs / 1_000} s`)), withinMs)
    let received = 0
    const onData = ({ length }: Buffer): void => {
      timer.refresh()
      received += length
      if (received > pieceLength) this.transfers.add(client)
    }
    stream.on("data", onData)
    return () => {
      clearTimeout(timer)
      stream.off("data", onData)
      this.transfers.delete(client)
    }
  }

  private async add(): Promise<Pg.Client> {
    const { client, instance, searchPath } = await this.connect()
    this.searchPath ||= searchPath
    if (instance !== this.instance) this.retireAll()
    this.instance = instance
    this.open.set(client, true)
    client.on("error", () => this.drop(client))
    if (this.isClosed) this.drop(client)
    return client
  }

  private release(access: Access, client: Pg.Client): void {
    if (this.open.get(client) !== true) return this.drop(client)
    const idle = this.idle[access]
    idle.push({ client, sinceMs: this.nowMs() })
    if (idle.length > kept[access] && this.nowMs() - idle[0]!.sinceMs > spareForMs) this.drop(idle[0]!.client)
  }

  /** Closes the idle connections now, and the others when their requests end. */
  private retireAll(): void {
    for (const client of this.open.keys()) this.open.set(client, false)
    for (const { client } of [...this.idle.read, ...this.idle.write]) this.drop(client)
  }

  private drop(client: Pg.Client): void {
    if (!this.open.delete(client)) return
    for (const access of ["read", "write"] as const) {
      this.idle[access] = this.idle[access].filter((one) => one.client !== client)
    }
    close(client)
  }
}
