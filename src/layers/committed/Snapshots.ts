/**
 * The bytes of a committed game's Raft snapshot. Players can lead the rules to a state that no message can hold. Such
 * a room is stored flattened, so that it spoils no other room and every node still restores the same state.
 */
import { Option, Schema } from "effect"
import { flatten, unflatten } from "../../core/codec/Flat.ts"
import { CarryoverRecord, format } from "../../protocol/Carryover.ts"
import { CommittedSnapshot } from "../../protocol/Committed.ts"
import { roomsMax, RoomSnapshot } from "../../protocol/Event.ts"
import { decodeBody, encodeBody } from "../../protocol/Frame.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import { formats, refusingNewer } from "../../protocol/StoredFormat.ts"
import { guard } from "../../protocol/Validation.ts"

const Stored = Schema.Struct({
  ...CommittedSnapshot.fields,
  rooms: Schema.Array(Schema.Union(RoomSnapshot, Schema.Array(Schema.Unknown))).pipe(Schema.maxItems(roomsMax))
})

const readStored = refusingNewer(bodyReader(Stored), "A snapshot of the Raft log", formats.committed)
const isRoom = guard(RoomSnapshot)
const decoded = Option.liftThrowable(decodeBody)

export const encodeCarryover = (record: CarryoverRecord): Uint8Array => encodeBody({ format, record }, "msgpack")

const readRecord = bodyReader(Schema.Struct({ format: Schema.Literal(format), record: CarryoverRecord }))
export const readCarryover = (bytes: Uint8Array): CarryoverRecord | null => readRecord(bytes)?.record ?? null

export const encodeSnapshot = (snapshot: CommittedSnapshot): Uint8Array => {
  const bytes = encodeBody(snapshot, "msgpack")
  if (Option.isSome(decoded(bytes))) return bytes
  const fits = (room: RoomSnapshot): boolean => Option.isSome(decoded(encodeBody({ rooms: [room] }, "msgpack")))
  return encodeBody({ ...snapshot, rooms: snapshot.rooms.map((room) => fits(room) ? room : flatten(room)) }, "msgpack")
}

/** Returns null if the bytes are not a snapshot. */
export const readSnapshot = (bytes: Uint8Array): CommittedSnapshot | null => {
  const stored = readStored(bytes)
  if (stored === null) return null
  const rooms = stored.rooms.map((room) =>
    Array.isArray(room) ? Option.getOrNull(Option.filter(Option.liftThrowable(unflatten)(room), isRoom)) : room
  )
  return rooms.includes(null) ? null : { ...stored, rooms: rooms as Array<RoomSnapshot> }
}
