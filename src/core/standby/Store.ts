/** The in-memory registry and journals that form the state of the Raft-backed storage. */
import type { RoomId } from "../../protocol/Ids.ts"
import type { Command, JournalRow } from "../../protocol/Registry.ts"
import { apply, empty, locksOf } from "./Registry.ts"

/** Beyond this size, the least recently written rooms are evicted. It is half the maximum size of a Raft snapshot. */
const bytesMax = 32 * 1024 * 1024
const rowOverheadBytes = 128

const bytesOf = (rows: ReadonlyArray<JournalRow>): number =>
  rows.reduce((sum, { bytes }) => sum + bytes.length + rowOverheadBytes, 0)

export class Store {
  /** Keyed by group and room, least recently written first. */
  readonly journals: Map<string, Array<JournalRow>>
  private bytes: number

  constructor(public registry = empty, journals: ReadonlyArray<readonly [string, ReadonlyArray<JournalRow>]> = []) {
    this.journals = new Map(journals.map(([key, rows]) => [key, [...rows]]))
    this.bytes = bytesOf(journals.flatMap(([, rows]) => rows))
  }

  commit(command: Command): void {
    this.registry = apply(this.registry, command)
  }

  /** Stores the rows whose epoch matches their lock's. Returns false if any were rejected. */
  append(group: string, rows: ReadonlyArray<JournalRow>): boolean {
    const locks = locksOf(this.registry, group)
    const current = rows.filter(({ epoch, shard }) => locks[shard]?.epoch === epoch)
    for (const row of current) this.keep(`${group}/${row.room}`, row)
    for (const [key, oldest] of this.journals) {
      if (this.bytes <= bytesMax) break
      this.bytes -= bytesOf(oldest)
      this.journals.delete(key)
    }
    return current.length === rows.length
  }

  journal(group: string, room: RoomId): ReadonlyArray<JournalRow> {
    return [...this.journals.get(`${group}/${room}`) ?? []]
  }

  private keep(key: string, row: JournalRow): void {
    const rows = this.journals.get(key) ?? []
    const last = rows.at(-1)
    // An abandoned write can arrive after the snapshot that replaced it.
    if (last?.epoch === row.epoch && last.seq > row.seq) return
    if (row.isSnapshot) this.bytes -= bytesOf(rows.splice(0))
    rows.push({ ...row, bytes: new Uint8Array(row.bytes) })
    this.bytes += bytesOf([row])
    this.journals.delete(key)
    this.journals.set(key, rows)
  }
}
