/** The bytes of a recording in a message, and in the state of a suspended room. */
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import { bodyBytesMax, encodeBody } from "../../../protocol/Frame.ts"
import type { Seq } from "../../../protocol/Ids.ts"
import { type PackedRecording, readPacked } from "../../../protocol/Recording.ts"
import { recordingBytesMax } from "../../../protocol/Suspension.ts"
import { hash } from "../../data/StateHash.ts"

/** It fits into a request to the host, and into the margin that even the largest room has. */
export const smallBytesMax = 24 * 1024

/** A larger room needs its space for a migration. */
const roomyBytesMax = bodyBytesMax / 4

/** Null if it is too large, or if a rule has changed a state in place so that it cannot be encoded. */
const encoded = (value: unknown, bytesMax: number): Uint8Array | null => {
  try {
    const bytes = encodeBody(value, "msgpack")
    return bytes.length <= bytesMax ? bytes : null
  } catch {
    return null
  }
}

/** Without the room's earlier states and recording, which no rule reads. */
export const bare = ({ retried: _retried, undo: _undo, ...state }: RoomState): RoomState => {
  if (state.suspended === undefined) return state
  const { recording: _recording, ...suspended } = state.suspended
  return { ...state, suspended }
}

export const bytesOf = (recording: PackedRecording, bytesMax: number = bodyBytesMax - 16 * 1024): Uint8Array | null =>
  encoded({ ...recording, from: recording.from && bare(recording.from) }, bytesMax)

/**
 * The bytes to keep with a room that is suspended at `state`. If the history does not fit, only the failure is kept. The
 * room holds the game's state then, so that is replaced by its hash.
 */
export const toStore = (recording: PackedRecording, state: RoomState, bytesMax: number): Uint8Array | null => {
  const limit = encoded(state, roomyBytesMax) === null ? smallBytesMax : bytesMax
  // After a retry, the recording's event has an earlier number.
  const { event } = recording.failure!
  const failure = { ...recording.failure!, event: event && { ...event, seq: state.seq + 1 as Seq } }
  try {
    return bytesOf(recording, limit)
      ?? bytesOf(
        { ...recording, failure, from: { ...state, game: null }, events: [], gameHash: hash(state.game) },
        limit
      )
  } catch {
    return null
  }
}

/**
 * A recording may borrow the state of its room, which it names by a hash. This lends it the state of `room`, which is that of
 * `old` in another form. `convert` does the same to the recording's own position. A recording of any other state stays as it is.
 */
export const withRecordings = (
  room: RoomState,
  old: RoomState,
  convert: (from: RoomState) => RoomState = (from) => from
): RoomState => {
  if (room.game === old.game) return room
  const updated = <Holder extends { readonly recording?: Uint8Array | undefined }>(holder: Holder): Holder => {
    const stored = holder.recording && readPacked(holder.recording)
    if (stored?.from == null || stored.gameHash === undefined || stored.gameHash !== hash(old.game)) return holder
    const from = { ...convert({ ...stored.from, game: old.game }), game: null }
    const recording = bytesOf({ ...stored, from, gameHash: hash(room.game) }, recordingBytesMax)
    return recording === null ? holder : { ...holder, recording }
  }
  const { retried, suspended } = room
  return { ...room, ...suspended && { suspended: updated(suspended) }, ...retried && { retried: updated(retried) } }
}

/** A retry may succeed only because nobody is playing, so a room keeps its recording for a while longer. */
const storedIn = ({ retried, suspended }: RoomState): Uint8Array | undefined => (suspended ?? retried)?.recording

/** The recording in those bytes, or a sentence that says why it cannot be read. */
export const fromStore = (bytes: Uint8Array, { game }: RoomState): PackedRecording | string => {
  const stored = readPacked(bytes)
  if (stored?.failure == null) {
    return "The room's recording cannot be decoded. A rule may have changed its state in place."
  }
  const { gameHash, ...recording } = stored
  if (gameHash === undefined) return recording
  return gameHash === hash(game) && recording.from !== null
    ? { ...recording, from: { ...recording.from, game } }
    : "The room's recording needs the state that a migration has since replaced."
}

/** The same for the bytes that the room holds. Null if it has none. */
export const readFrom = (state: RoomState | null | undefined): PackedRecording | string | null => {
  const bytes = state && storedIn(state)
  return bytes ? fromStore(bytes, state) : null
}
