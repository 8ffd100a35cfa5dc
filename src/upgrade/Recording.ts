/** Upgrades a recording or a saved position in memory. Its file is never rewritten. */
import type { RecordedGame } from "../core/room/Recorded.ts"
import { decodeState, encodeState } from "../core/room/StateRecords.ts"
import type { Event } from "../protocol/Event.ts"
import type { Recording } from "../protocol/Recording.ts"
import { readRecording } from "../protocol/RecordingFile.ts"
import { upgradeRoom } from "./Room.ts"

/** A position that cannot be decoded stays, so that applying its event reports it. */
const upgradePosition = (event: Event, game: RecordedGame): Event => {
  if (event._tag !== "placed") return event
  const stored = decodeState(event.position)
  const position = stored && upgradeRoom(stored, game, null)
  return position === null || position === stored ? event : { ...event, position: encodeState(position) }
}

/** The recording in a file of any release, or a sentence that says why there is none. */
export const openRecordingFile = (game: RecordedGame, text: string): Recording | string => {
  const recording = readRecording(text)
  if (typeof recording === "string") return recording
  const from = recording.from && upgradeRoom(recording.from, game, null)
  return { ...recording, from, events: recording.events.map((event) => upgradePosition(event, game)) }
}
