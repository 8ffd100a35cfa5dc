/**
 * Finds an account in the journal itself. No listing covers the rooms that have ended or moved, the copies, the games that
 * keep no time, or what earlier releases have stored. Pure.
 */
import { concatBytes } from "@noble/hashes/utils.js"
import { containsBytes } from "../../../core/cluster/Store.ts"
import { accountsIn } from "../../../core/room/BackendRecord.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { pack } from "../../../protocol/Msgpack.ts"
import type { JournalRow } from "../../../protocol/Registry.ts"
import { readCopy } from "../archive/ExpiredRows.ts"
import { lastRecord } from "../rooms/RoomJournal.ts"

/** The bytes that a snapshot contains if it mentions the account. */
export const bytesOf = (account: string): Uint8Array => pack(account)

/** The last snapshot of a room or of a copy. Null if there is none, or if it is damaged. */
export const stateIn = (rows: ReadonlyArray<JournalRow>): RoomState | null => {
  const record = lastRecord(rows)
  return typeof record !== "string" ? record : rows.length === 0 ? null : readCopy(rows.at(-1)!.bytes)?.state ?? null
}

/** Whether the account has had a seat. In a damaged snapshot, a seat's field `id` has to serve as proof. */
export const hadSeat = (rows: ReadonlyArray<JournalRow>, account: string): boolean => {
  const state = stateIn(rows)
  if (state === null) return rows.some(({ bytes }) => containsBytes(bytes, concatBytes(pack("id"), bytesOf(account))))
  return accountsIn(state).includes(account)
}
