/** Upgrades a recording or a saved position in memory. Its file is never rewritten. */
import { after, type RecordedGame } from "../core/room/Recorded.ts"
import { decodeState, encodeState } from "../core/room/StateRecords.ts"
import type { Event } from "../protocol/Event.ts"
import type { Recording } from "../protocol/Recording.ts"
import { readRecording } from "../protocol/RecordingFile.ts"
import { formerRulesAdvice, writerOf } from "./FormerRules.ts"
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
  const { events, from, version } = recording
  const writer = from === null ? game : writerOf(game, from, version)
  if (from === null || writer === game || events.every(({ _tag }) => _tag !== "actions")) {
    return {
      ...recording,
      from: from && upgradeRoom(from, game, null),
      events: events.map((event) => upgradePosition(event, game))
    }
  }
  // Only rules from `define` understand their actions, so the recording begins after its events.
  if (writer === null) return `The recording has actions of rules from define(). ${formerRulesAdvice(version)}.`
  return {
    ...recording,
    from: upgradeRoom(events.reduce((state, event) => after(writer, state, event), from), game, null),
    events: []
  }
}
