/**
 * A bounded table of recently heard senders that an attacker cannot fill to keep others out.
 *
 * A datagram's source can be forged, so unproven addresses get only a small quota, both individually and in total. A
 * sender that does not fit is challenged to echo a cookie. A sender that proves its address is always admitted, if
 * necessary by evicting the least recently heard entry.
 */

export interface Room {
  /** The limit for all addresses together. */
  readonly all: number
  /** The limit per address. One machine may run many nodes. */
  readonly each: number
}

export interface Limits {
  readonly proven: Room
  readonly unproven: Room
  /** How long a silent sender is remembered. */
  readonly keptMs: number
}

interface Entry<Value> {
  readonly address: string
  readonly value: Value
  isProven: boolean
  heardAtMs: number
}

export class SourceTable<Value> {
  /** Ordered by when each was last heard, oldest first. */
  private readonly entries = new Map<string, Entry<Value>>()

  constructor(private readonly limits: Limits) {}

  /**
   * Records a message and returns the sender's value, created by `fresh` if it is new. Returns null if the sender must
   * first prove its address.
   */
  hear(address: string, name: string, isProven: boolean, nowMs: number, fresh: () => Value): Value | null {
    const key = `${address} ${name}`
    let entry = this.entries.get(key)
    if (entry === undefined || (isProven && !entry.isProven)) {
      this.expire(nowMs)
      if (!this.makeRoom(address, isProven)) return null
      entry = { address, value: entry?.value ?? fresh(), isProven, heardAtMs: nowMs }
    }
    this.entries.delete(key)
    entry.heardAtMs = nowMs
    this.entries.set(key, entry)
    return entry.value
  }

  get(address: string, name: string): Value | undefined {
    return this.entries.get(`${address} ${name}`)?.value
  }

  /** The values of recent senders, newest last. `isProven` selects only proven or only unproven ones. */
  values(nowMs: number, isProven?: boolean): ReadonlyArray<Value> {
    this.expire(nowMs)
    const found: Array<Value> = []
    for (const entry of this.entries.values()) {
      if (isProven === undefined || entry.isProven === isProven) found.push(entry.value)
    }
    return found
  }

  /**
   * Makes room for a proven sender by evicting the oldest proven one. Returns false if an unproven sender does not fit.
   */
  private makeRoom(address: string, isProven: boolean): boolean {
    const room = isProven ? this.limits.proven : this.limits.unproven
    const all: Array<string> = []
    const own: Array<string> = []
    for (const [key, entry] of this.entries) {
      if (entry.isProven !== isProven) continue
      all.push(key)
      if (entry.address === address) own.push(key)
    }
    const full = own.length >= room.each ? own : all.length >= room.all ? all : null
    if (full === null) return true
    if (isProven) this.entries.delete(full[0]!)
    return isProven
  }

  private expire(nowMs: number): void {
    for (const [key, { heardAtMs }] of this.entries) {
      if (nowMs - heardAtMs <= this.limits.keptMs) return
      this.entries.delete(key)
    }
  }
}
