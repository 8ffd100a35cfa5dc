/** One end of the state records that an owner sends to peers whose rules differ. Each record builds on the one before. */
import type { RoomId } from "../../protocol/Ids.ts"
import type { LogEvents } from "../../protocol/Replication.ts"
import type { RulesId } from "../../protocol/RulesId.ts"
import { isSame } from "../host/RulesId.ts"
import type { RoomState } from "../room/Room.ts"
import { applyRecord, decodeState, encodeState, recordOf, type StateRecord } from "../room/StateRecords.ts"

/** Whether a standby or gateway with these rules may apply the events. Otherwise it needs records. */
export const areOrderedBy = (
  own: RulesId,
  logs: ReadonlyArray<LogEvents>,
  stateOf: (room: RoomId) => RoomState | null | undefined
): boolean =>
  logs.every(({ events, room }) =>
    isSame(own, stateOf(room)?.rules ?? own)
    && events.every((event) => event._tag !== "reigned" || isSame(own, event.rules ?? own))
  )

interface Written {
  readonly base: Uint8Array | undefined
  readonly encoded: Uint8Array
  readonly record: StateRecord
}

export class RecordStream<Key> {
  private readonly bases = new Map<Key, Uint8Array>()
  /** A state goes to its standby and to every gateway, which usually have the same base too. */
  private readonly written = new WeakMap<RoomState, Written>()

  write(key: Key, state: RoomState): StateRecord {
    const base = this.bases.get(key)
    const known = this.written.get(state)
    const encoded = known?.encoded ?? encodeState(state)
    const record = known !== undefined && known.base === base ? known.record : recordOf(base, encoded)
    this.written.set(state, { base, encoded, record })
    this.bases.set(key, encoded)
    return record
  }

  /** Null if a record before this one is missing. */
  read(key: Key, record: StateRecord): RoomState | null {
    const encoded = applyRecord(this.bases.get(key), record)
    if (encoded !== null) this.bases.set(key, new Uint8Array(encoded))
    return encoded && decodeState(encoded)
  }

  /** Makes the next record a whole state. */
  forget(key: Key): void {
    this.bases.delete(key)
  }
}
