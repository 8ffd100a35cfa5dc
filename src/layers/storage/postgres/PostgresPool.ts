/**
 * A runner's connections to PostgreSQL. Unlike the driver's pool, it keeps them all on one server: after a failover, a
 * connection that still read from the old primary would make the registry seem to go backwards.
 */
import type Pg from "pg"
import type { Access } from "../../../core/cluster/StorageHealth.ts"
import { close, type Connection } from "./PostgresConnect.ts"
import { codeOf, isFromServer, standby } from "./PostgresErrors.ts"
import { type BoundStatements, settingsOf, type Statements } from "./PostgresValues.ts"

export type Rows = ReadonlyArray<Record<string, unknown>>

/** The idle connections that are never closed. The second writer saves a takeover from having to connect first. */
const kept: Record<Access, number> = { read: 1, write: 2 }
const spareForMs = 5_000

interface Idle {
  readonly client: Pg.Client
  readonly sinceMs: number
}

/**
 * The server gives up shortly before the client does, so an abandoned statement does not stay behind. The settings last
 * for one transaction, which suits a pooler. Fencing relies on each statement taking a new snapshot.
 */
const prelude = (withinMs: number): string => `
  SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
  SET LOCAL lock_timeout = ${withinMs - 500};
  SET LOCAL statement_timeout = ${withinMs - 250};
  SELECT pg_is_in_recovery() AS "isStandby";`

type Results = ReadonlyArray<{ readonly rows: Rows }>

const send = (client: Pg.Client, text: string, withinMs: number): Promise<Results> =>
  client.query({ text: prelude(withinMs) + text, query_timeout: withinMs } as Pg.QueryConfig) as unknown as Promise<
    Results
  >

/** The three queries are pipelined, so they take one round trip. Only the last takes locks. */
const sendBound = async (client: Pg.Client, statements: BoundStatements, withinMs: number): Promise<Results> => {
  const begin = `BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL idle_in_transaction_session_timeout = ${withinMs}`
  const [, , results] = await Promise.all([
    client.query(begin),
    client.query(settingsOf(statements)),
    send(client, `${statements.text};COMMIT`, withinMs)
  ])
  return results.slice(0, -1)
}

/** It opens a connection for each concurrent request, so its callers limit how many they make. */
export class Pool {
  private readonly idle: Record<Access, Array<Idle>> = { read: [], write: [] }
  /** Open connections, and whether each may be used again. */
  private readonly open = new Map<Pg.Client, boolean>()
  private instance = ""
  private isClosed = false

  constructor(private readonly connect: () => Promise<Connection>, private readonly nowMs: () => number) {}

  /**
   * Runs the statements as one transaction, and returns the rows of the last. They travel in one message, so the server
   * never holds a lock while it waits for this process.
   */
  async run(access: Access, statements: Statements, withinMs: number): Promise<Rows> {
    const { text, values } = typeof statements === "string" ? { text: statements, values: [] } : statements
    const client = this.idle[access].pop()?.client ?? await this.add()
    try {
      const results =
        await (values.length === 0 ? send(client, text, withinMs) : sendBound(client, { text, values }, withinMs))
      // A pooler can switch to a standby without closing this connection.
      if (results[3]!.rows[0]!["isStandby"] === true) throw standby()
      return results.at(-1)!.rows
    } catch (error) {
      // If one connection is dead, the others probably are too. A read-only one may have a writable successor.
      if (!isFromServer(error)) this.retireAll()
      else if (/^(?:25006|08|57P)/.test(codeOf(error))) this.drop(client)
      else if (values.length > 0) await this.rollBack(client, withinMs)
      throw error
    } finally {
      this.release(access, client)
    }
  }

  close(): void {
    this.isClosed = true
    for (const client of this.open.keys()) this.drop(client)
  }

  private rollBack(client: Pg.Client, withinMs: number): Promise<unknown> {
    return client.query({ text: "ROLLBACK", query_timeout: withinMs } as Pg.QueryConfig).catch(() => this.drop(client))
  }

  private async add(): Promise<Pg.Client> {
    const { client, instance } = await this.connect()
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
