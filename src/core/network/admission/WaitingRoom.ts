/**
 * Connections awaiting a handshake. A new connection is always admitted. If a limit is exceeded, the oldest connection
 * is evicted: from the same source if that is over its quota, otherwise from the source with the most connections. A
 * flood therefore evicts only itself, and remote connections never evict local ones.
 */
import type { Source } from "./Source.ts"

export interface WaitingRoomLimits {
  /** The limit for each remote source. */
  readonly each: number
  /** The limit for all remote sources together. */
  readonly strangers: number
  /** The limit for the local machine. */
  readonly here: number
}

interface Pool<Connection> {
  /** The connections of each source, in arrival order. */
  readonly connections: Map<string, Set<Connection>>
  count: number
}

export class WaitingRoom<Connection> {
  private readonly strangers: Pool<Connection> = { connections: new Map(), count: 0 }
  private readonly here: Pool<Connection> = { connections: new Map(), count: 0 }

  constructor(private readonly limits: WaitingRoomLimits) {}

  get size(): number {
    return this.strangers.count + this.here.count
  }

  /** Adds a new connection. Returns the connection that was evicted to make room, if any. */
  enter(connection: Connection, source: Source): Connection | null {
    const { isHere, name } = source
    const pool = isHere ? this.here : this.strangers
    const own = (pool.connections.get(name) ?? new Set()).add(connection)
    pool.connections.set(name, own)
    pool.count += 1
    if (!isHere && own.size > this.limits.each) return this.oldest(name, own, isHere)
    if (pool.count <= (isHere ? this.limits.here : this.limits.strangers)) return null
    let most = name
    let connections = new Set<Connection>()
    for (const [other, theirs] of pool.connections) {
      if (theirs.size > connections.size) {
        most = other
        connections = theirs
      }
    }
    return this.oldest(most, connections, isHere)
  }

  /** Removes a connection. Returns whether it was present. */
  leave(connection: Connection, { isHere, name }: Source): boolean {
    const pool = isHere ? this.here : this.strangers
    const own = pool.connections.get(name)
    if (own === undefined || !own.delete(connection)) return false
    pool.count -= 1
    if (own.size === 0) pool.connections.delete(name)
    return true
  }

  private oldest(name: string, of: ReadonlySet<Connection>, isHere: boolean): Connection {
    const connection = of.values().next().value!
    this.leave(connection, { name, isHere })
    return connection
  }
}
