/** Chooses among a room's recordings, in the same way for an operator and for an app between tabs. */
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import { type PackedRecording, readPacked, unpack } from "../../../protocol/Recording.ts"
import { writeRecording } from "../../../protocol/RecordingFile.ts"
import type { RecordingInfo } from "../../../protocol/RecordingInfo.ts"
import type { SavedFailure } from "../../../protocol/SavedFailure.ts"
import { idOfRoom } from "../../../protocol/Unlisted.ts"
import { otherRoomsMax, summaryOf } from "./SavedFailures.ts"
import { readFrom } from "./Stored.ts"

/** The recording that is saved with a suspended room, or the reason why it cannot be read. Null if there is none. */
export const savedWith = (state: RoomState | null | undefined, key?: string): PackedRecording | string | null => {
  const saved = key === undefined && state?.suspended === undefined ? null : readFrom(state)
  if (saved === null) return null
  return key === undefined || (typeof saved !== "string" && summaryOf(saved).key === key) ? saved : null
}

export const suspensionOf = (state: RoomState | null | undefined): ReadonlyArray<SavedFailure> => {
  const saved = readFrom(state)
  if (saved === null) return []
  const { room, suspended } = state!
  // An import may have given the room another name.
  if (typeof saved !== "string") return [{ ...summaryOf(saved), room }]
  const { atMs = 0, rule = "unknown" } = suspended ?? {}
  return [{ key: "unreadable", room, rule, message: saved, stack: "", result: "suspended", atMs, count: 0 }]
}

/** Why the room's own recording cannot be read, if so. A key that was not found may be its key. */
export const whyUnreadable = (state: RoomState | null | undefined): string | null => {
  const saved = readFrom(state)
  return typeof saved === "string" ? saved : null
}

/** Every suspended room, and the first recording of each other error that the nodes have. Newest first. */
export const listOf = (
  suspended: ReadonlyArray<SavedFailure>,
  kept: ReadonlyArray<SavedFailure>
): ReadonlyArray<RecordingInfo> => {
  const listed = [...suspended]
  for (const one of [...kept].sort((a, b) => a.atMs - b.atMs)) {
    if (!listed.some(({ key }) => key === one.key)) listed.push(one)
  }
  return listed.sort((a, b) => b.atMs - a.atMs).map(({ atMs, key, message, result, room, rule, stack }) => {
    const count = kept.reduce((sum, one) => one.key === key ? sum + one.count : sum, 0)
    // A suspended room has an entry of its own.
    const met = kept.flatMap((one) => one.key === key && result !== "suspended" ? [one.room, ...one.alsoIn ?? []] : [])
    const alsoIn = [...new Set(met)].filter((other) => other !== room).slice(-otherRoomsMax).map(idOfRoom)
    const others = alsoIn.length > 0 && { alsoIn }
    return { key, id: idOfRoom(room), rule, message, stack, result, atMs, count: Math.max(1, count), ...others }
  })
}

/** The text of the file, or a sentence that says why there is none. */
export const fileOf = (
  found: PackedRecording | Uint8Array | string | null | undefined
): { readonly file: string } | string => {
  if (typeof found === "string") return found
  const packed = found instanceof Uint8Array ? readPacked(found) : found
  const recording = packed && unpack(packed)
  return recording ? { file: writeRecording(recording) } : "The recording is larger than 4 MB, or is not plain data."
}
