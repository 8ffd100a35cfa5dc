/**
 * The bytes of a committed game's Raft snapshot before format 5. Players can lead the rules to a state that no message can
 * hold. Such a room is stored flattened, so that it spoils no other room and every node still restores the same state.
 */
import { Either, Option, Schema } from "effect"
import { flatten, unflatten } from "../../core/data/codec/Flat.ts"
import { CommittedSnapshot } from "../../protocol/Committed.ts"
import { roomsMax, RoomSnapshot } from "../../protocol/Event.ts"
import { decodeBody, encodeBody } from "../../protocol/Frame.ts"
import { RoomId } from "../../protocol/Ids.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import { formats, refusingNewer } from "../../protocol/StoredFormat.ts"
import { decoder, guard } from "../../protocol/Validation.ts"
import { CarryoverRecord, format } from "./CarryoverRecords.ts"
import type { Unreadable } from "./CommittedRooms.ts"

const Stored = Schema.Struct({
  ...CommittedSnapshot.fields,
  rooms: Schema.Array(Schema.Unknown).pipe(Schema.maxItems(roomsMax))
})

const readStored = refusingNewer(bodyReader(Stored), "A snapshot of the Raft log", formats.committed)
const isRoom = guard(RoomSnapshot)
const decodeRoom = decoder(RoomSnapshot)
const isNamed = Schema.is(Schema.Struct({ room: RoomId }))
const unflattened = Option.liftThrowable(unflatten)
const decoded = Option.liftThrowable(decodeBody)

export const encodeCarryover = (record: CarryoverRecord): Uint8Array => encodeBody({ format, record }, "msgpack")

const readRecord = bodyReader(Schema.Struct({ format: Schema.Literal(format), record: CarryoverRecord }))
export const readCarryover = (bytes: Uint8Array): CarryoverRecord | null => readRecord(bytes)?.record ?? null

export const encodeSnapshot = (readable: CommittedSnapshot, unreadable: ReadonlyArray<Unreadable> = []): Uint8Array => {
  const snapshot = { ...readable, rooms: [...readable.rooms, ...unreadable.map(({ stored }) => stored)] }
  const bytes = encodeBody(snapshot, "msgpack")
  if (Option.isSome(decoded(bytes))) return bytes
  const fits = (room: unknown): boolean => Option.isSome(decoded(encodeBody({ rooms: [room] }, "msgpack")))
  return encodeBody({ ...snapshot, rooms: snapshot.rooms.map((room) => fits(room) ? room : flatten(room)) }, "msgpack")
}

export interface ReadSnapshot extends CommittedSnapshot {
  readonly unreadable: ReadonlyArray<Unreadable>
}

/** Returns null if the bytes are not a snapshot, or if not even the name of one of its rooms can be read. */
export const readSnapshot = (bytes: Uint8Array): ReadSnapshot | null => {
  const snapshot = readStored(bytes)
  if (snapshot === null) return null
  const rooms: Array<RoomSnapshot> = []
  const unreadable: Array<Unreadable> = []
  for (const given of snapshot.rooms) {
    const stored = Array.isArray(given) ? Option.getOrNull(unflattened(given)) : given
    const state = stored !== given && isRoom(stored) ? stored : Either.getOrNull(decodeRoom(stored))
    if (state !== null) rooms.push(state)
    else if (isNamed(stored)) unreadable.push({ room: stored.room, stored })
    else return null
  }
  return { ...snapshot, rooms, unreadable }
}
