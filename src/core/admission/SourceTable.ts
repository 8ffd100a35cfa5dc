/**
 * Who was heard lately, by the address that it was heard from, so that no stranger fills the table and keeps others out.
 *
 * Anybody can write any sender on a datagram. So addresses that have not proved themselves have little room, one of them and
 * all together, and what has no room there is asked for a proof: to send back what only its receiver got. Whoever gives it
 * always gets in; if there is no room, in place of who was heard longest ago.
 */

export interface Room {
  /** Of all addresses together. */
  readonly all: number
  /** Of one address: a machine may run many nodes. */
  readonly each: number
}

export interface Limits {
  readonly proven: Room
  readonly unproven: Room
  /** For how long who is silent is remembered, in milliseconds. */
  readonly keptMs: number
}

interface Entry<Value> {
  readonly address: string
  readonly value: Value
  isProven: boolean
  heardAtMs: number
}

export class SourceTable<Value> {
  /** Who was heard longest ago comes first. */
  private readonly entries = new Map<string, Entry<Value>>()

  constructor(private readonly limits: Limits) {}

  /**
   * What is remembered of who is heard by that name from that address, `fresh` at first. Null: there is room only for an
   * address that proves itself.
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

  /** Who was heard lately, the newest last. `isProven`: from addresses that have proved themselves, or have not. */
  values(nowMs: number, isProven?: boolean): ReadonlyArray<Value> {
    this.expire(nowMs)
    const found: Array<Value> = []
    for (const entry of this.entries.values()) {
      if (isProven === undefined || entry.isProven === isProven) found.push(entry.value)
    }
    return found
  }

  /** Takes the oldest of its kind out where there is no room; false: of a kind that takes nobody's. */
  private makeRoom(address: string, isProven: boolean): boolean {
    const room = isProven ? this.limits.proven : this.limits.unproven
    const [all, own]: [Array<string>, Array<string>] = [[], []]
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
