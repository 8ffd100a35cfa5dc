/** Registry and journal in memory: the state of a storage over Raft. */
import type { RoomId } from "../../protocol/Ids.ts"
import type { Command, JournalRow } from "../../protocol/Registry.ts"
import { apply, empty, locksOf } from "./Registry.ts"

/** Beyond it the rooms go that were not written for longest. Half of what a snapshot of Raft may have. */
const bytesMax = 32 * 1024 * 1024
const rowOverheadBytes = 128

const bytesOf = (rows: ReadonlyArray<JournalRow>): number =>
  rows.reduce((sum, { bytes }) => sum + bytes.length + rowOverheadBytes, 0)

export class Store {
  /** By group and room; the one that was written last comes last. */
  readonly journals: Map<string, Array<JournalRow>>
  private bytes: number

  constructor(public registry = empty, journals: ReadonlyArray<readonly [string, ReadonlyArray<JournalRow>]> = []) {
    this.journals = new Map(journals.map(([key, rows]) => [key, [...rows]]))
    this.bytes = bytesOf(journals.flatMap(([, rows]) => rows))
  }

  commit(command: Command): void {
    this.registry = apply(this.registry, command)
  }

  /** Keeps the rows whose epoch is their lock's. False: there were others. */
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
    // A write that was given up may come after the snapshot that took its place.
    if (last?.epoch === row.epoch && last.seq > row.seq) return
    if (row.isSnapshot) this.bytes -= bytesOf(rows.splice(0))
    rows.push({ ...row, bytes: new Uint8Array(row.bytes) })
    this.bytes += bytesOf([row])
    this.journals.delete(key)
    this.journals.set(key, rows)
  }
}
