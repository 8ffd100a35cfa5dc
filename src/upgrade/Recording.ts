/** Upgrades a recording or a saved position in memory. Its file is never rewritten. */
import { isSame, rulesOf } from "../core/host/RulesId.ts"
import type { RecordedGame } from "../core/room/Recorded.ts"
import { applyUntried } from "../core/room/Room.ts"
import { decodeState, encodeState } from "../core/room/StateRecords.ts"
import { noNode } from "../protocol/BackendRecord.ts"
import type { Event } from "../protocol/Event.ts"
import type { Epoch } from "../protocol/Ids.ts"
import type { Recording } from "../protocol/Recording.ts"
import { readRecording } from "../protocol/RecordingFile.ts"
import { formerRulesAdvice, formerRulesOf, writerOf } from "./FormerRules.ts"
import { upgradeRoom } from "./Room.ts"
import { withRuleName } from "./RuleNames.ts"

/** A position that cannot be decoded stays, so that applying its event reports it. */
const upgradePosition = (event: Event, game: RecordedGame): Event => {
  if (event._tag !== "placed") return event
  const stored = decodeState(event.position)
  const position = stored && upgradeRoom(stored, game, null)
  return position === null || position === stored ? event : { ...event, position: encodeState(position) }
}

/** The rules that can apply its events. A recording without a first state names them in its first event. */
const writerOfRecording = (game: RecordedGame, { events: [first], from, version }: Recording): RecordedGame | null => {
  if (from !== null) return writerOf(game, from, version)
  const former = formerRulesOf(game, version)
  const named = first?._tag === "opened" ? first.rules : undefined
  return former !== null && named !== undefined && isSame(rulesOf(former), named) ? former : game
}

const reign = { epoch: 1 as Epoch, host: noNode }

/** The recording in a file of any release, or a sentence that says why there is none. */
export const openRecordingFile = (game: RecordedGame, text: string): Recording | string => {
  const recording = readRecording(text)
  if (typeof recording === "string") return recording
  const writer = writerOfRecording(game, recording)
  // Only rules from `define` understand their actions, so such a recording begins after its events.
  const past = writer === game || recording.events.every(({ _tag }) => _tag !== "actions") ? [] : recording.events
  if (writer === null && past.length > 0) {
    return `The recording has actions of rules from define(). ${formerRulesAdvice(recording.version)}.`
  }
  const from = past.reduce((state, event) => {
    const next = applyUntried(writer!, state, event, reign, () => {})
    return typeof next === "string" ? state : next
  }, recording.from)
  const events = recording.events.slice(past.length).map((event) => upgradePosition(event, game))
  const failure = recording.failure && withRuleName(recording.failure)
  return { ...recording, from: from && upgradeRoom(from, game, null), events, failure }
}
