/**
 * The rules for writing a cluster's journals: fencing, replacement, transfers and purges. The embedded storage and the
 * virtual database run them on their own tables. PostgreSQL has to check and write within one message, so
 * `PostgresStatements` states them in SQL, and one suite tests all three.
 */
import type { RoomId, Seq } from "../../protocol/Ids.ts"
import { movedEpoch } from "../../protocol/JournalLimits.ts"
import type { JournalRow, Purge, PurgeTarget, Registry, Transfer } from "../../protocol/Registry.ts"

/** The tables may take a row's listing in a form of their own. */
export type Row<Listing> = Omit<JournalRow, "listing"> & { readonly listing?: Listing | undefined }

export type TransferOf<Listing> = Omit<Transfer, "row"> & { readonly row: Row<Listing> }
export type PurgeOf<Listing> = Omit<Purge, "rows"> & { readonly rows: ReadonlyArray<Row<Listing>> }

/** The caller runs each rule as one transaction. */
export interface Tables<Listing> {
  readonly registry: Pick<Registry, "locks">
  /** The position of the room's last row, or null if it has no rows. */
  last(group: string, room: RoomId): Pick<JournalRow, "epoch" | "seq"> | null
  /** Adds the room's last row, with its listing. A snapshot replaces the rows before it. */
  add(group: string, row: Row<Listing>): void
  unlist(group: string, room: RoomId): void
  /** Deletes the room's rows and its listing. */
  remove(group: string, room: RoomId): void
}

/** The epoch of the shard's lock, or null if it has no owner. */
const epochOf = <L>({ registry }: Tables<L>, group: string, shard: number): number | null =>
  registry.locks[group]?.[shard]?.epoch ?? null

const keep = <L>(tables: Tables<L>, group: string, row: Row<L>): void => {
  const last = tables.last(group, row.room)
  // An abandoned write can arrive after the snapshot that replaced it.
  if (last?.epoch === movedEpoch || (last?.epoch === row.epoch && last.seq > row.seq)) return
  tables.add(group, row)
}

const markMoved = <L>(tables: Tables<L>, group: string, room: RoomId, shard: number): void =>
  keep(tables, group, { room, shard, epoch: movedEpoch, seq: 0 as Seq, isSnapshot: false, bytes: new Uint8Array() })

const mayTake = <L>(tables: Tables<L>, { group, isSealed, last, room }: Omit<PurgeTarget, "leavesMark">): boolean => {
  const found = tables.last(group, room)
  if (found?.epoch !== last.epoch || found.seq !== last.seq) return false
  return isSealed || epochOf(tables, group, last.shard) === null
}

/** Stores the rows whose epoch matches their lock's. Returns false if any were rejected. */
export const append = <L>(tables: Tables<L>, group: string, rows: ReadonlyArray<Row<L>>): boolean => {
  const current = rows.filter(({ epoch, shard }) => epochOf(tables, group, shard) === epoch)
  for (const row of current) keep(tables, group, row)
  return current.length === rows.length
}

/** See `StoredRooms`. */
export const transfer = <L>(tables: Tables<L>, { from, isSealed, last, row, to }: TransferOf<L>): boolean => {
  const { room } = row
  if (!mayTake(tables, { group: from, room, last, isSealed })) return false
  if (epochOf(tables, to, row.shard) !== row.epoch) return false
  markMoved(tables, from, room, last.shard)
  tables.unlist(from, room)
  tables.remove(to, room)
  return append(tables, to, [row])
}

/** See `Purge`. */
export const purge = <L>(tables: Tables<L>, { epoch, group, rows, shard, targets }: PurgeOf<L>): boolean => {
  if (epochOf(tables, group, shard) !== epoch) return false
  if (!targets.every((target) => mayTake(tables, target))) return false
  for (const { group: from, last, leavesMark, room } of targets) {
    tables.remove(from, room)
    if (leavesMark) markMoved(tables, from, room, last.shard)
  }
  return append(tables, group, rows)
}
