/** The bytes in which a committed log keeps a room. Unlike a message, they may have any size. */
import type { RoomRecord } from "../../../protocol/Committed.ts"
import { RoomSnapshot } from "../../../protocol/Event.ts"
import { decodeBody, encodeBody } from "../../../protocol/Frame.ts"
import { snapshotBytesMax } from "../../../protocol/Raft.ts"
import { guard } from "../../../protocol/Validation.ts"
import { diff, patch } from "../../data/ByteDiff.ts"
import { flatten, unflatten } from "../../data/codec/Flat.ts"

const isRoom = guard(RoomSnapshot)

const decoded = (bytes: Uint8Array): unknown => {
  try {
    // Byte arrays in the result must not share the memory that the next difference refers to.
    const value = decodeBody(new Uint8Array(bytes))
    return Array.isArray(value) ? unflatten(value) : value
  } catch {
    return null
  }
}

/** Earlier releases let players lead the rules to a state that no message can hold. Such a room is flattened. */
export const encodeRoom = (state: unknown): Uint8Array => {
  const bytes = encodeBody(state, "msgpack")
  return decoded(bytes) !== null ? bytes : encodeBody(flatten(state), "msgpack")
}

export const decodeRoom = (bytes: Uint8Array): RoomSnapshot | null => {
  const value = decoded(bytes)
  return isRoom(value) ? value : null
}

/** All nodes take a room's bytes from the log, so they have the same `base`. */
export const recordOf = (base: Uint8Array | undefined, state: RoomSnapshot): RoomRecord => {
  const whole = encodeRoom(state)
  const difference = base && diff(base, whole)
  return difference ? { isWhole: false, bytes: difference } : { isWhole: true, bytes: whole }
}

export const applyRecord = (base: Uint8Array | undefined, { bytes, isWhole }: RoomRecord): Uint8Array | null =>
  isWhole ? new Uint8Array(bytes) : base === undefined ? null : patch(base, bytes, snapshotBytesMax)
