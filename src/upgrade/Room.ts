/** Brings a room that any release has stored into the form that the engine knows. */
import { withRecordings } from "../core/host/recording/Stored.ts"
import { generatorFor } from "../core/room/context/Generators.ts"
import { isEnvelope } from "../core/room/context/OwnState.ts"
import type { RecordedGame } from "../core/room/Recorded.ts"
import type { RoomSnapshot } from "../protocol/Event.ts"
import { emptyEnvelope, type Envelope } from "../protocol/RuleEnvelope.ts"
import type { RulesId } from "../protocol/RulesId.ts"
import { stateKey } from "../protocol/StateKey.ts"
import { isReader } from "./DefinedRules.ts"
import { formerRulesOf } from "./FormerRules.ts"
import { withRuleName } from "./RuleNames.ts"

/** The rules that stored a room, or only their version. Null leaves a room that names no rules without them. */
export type WrittenBy = RulesId | number | null

/** Up to 0.4.0, a room did not name its rules. This is all that the start of a stored history may gain. */
export const withRules = (room: RoomSnapshot, writtenBy: WrittenBy): RoomSnapshot =>
  room.rules !== undefined || writtenBy === null
    ? room
    : { ...room, rules: typeof writtenBy === "number" ? { version: writtenBy, oldest: writtenBy } : writtenBy }

const withSuspension = (room: RoomSnapshot): RoomSnapshot => {
  const suspended = room.suspended && withRuleName(room.suspended)
  return suspended === undefined || suspended === room.suspended ? room : { ...room, suspended }
}

/** Rules from `define` read the end of a match from their state, so only they can tell it. */
const resultOf = (room: RoomSnapshot, game: RecordedGame): Envelope["result"] => {
  try {
    const outcome = formerRulesOf(game, room.rules?.version ?? game.version)?.outcome(room.game)
    return outcome?.over === true ? { winner: outcome.winner ?? null, scores: null } : null
  } catch {
    return null
  }
}

/**
 * A room of rules from `define`, as `game` would have left it. Its deadline becomes the timer `deadline`. Its rules keep a
 * shape that no game has, so its host logs the change as it does for any other rules, and all nodes get the same state.
 * That change also gives the room a secret, if it has none.
 */
const enveloped = (room: RoomSnapshot, game: RecordedGame): RoomSnapshot => {
  const { match, rules, seats, time } = room
  const atMs = time?.deadlineMs ?? null
  const hasBegun = match?.round !== 0
  const envelope: Envelope = {
    ...emptyEnvelope(generatorFor(room), null),
    [stateKey]: hasBegun ? room.game : null,
    seats: match === null
      ? seats.map(({ seat }) => seat).sort((a, b) => a - b)
      : match.stage === "starting"
      ? []
      : match.players,
    timers: atMs === null ? [] : [{ name: "deadline", key: null, atMs }],
    result: hasBegun ? resultOf(room, game) : null
  }
  return { ...room, ...rules && { rules: { ...rules, shape: rules.shape ?? 0 } }, game: envelope }
}

/**
 * Call it wherever stored bytes become a room. A room that needs no change is returned as it is, so a second call is harmless.
 *
 * `game` is the one that opens the room, and may have another version than the one that stored it.
 */
export const upgradeRoom = (snapshot: RoomSnapshot, game: RecordedGame, writtenBy: WrittenBy): RoomSnapshot => {
  const room = withSuspension(withRules(snapshot, writtenBy))
  // A deleted room has no state.
  const needsNoEnvelope = isEnvelope(room.game) || isReader(game) || (room.ended && room.game === null)
  return needsNoEnvelope ? room : withRecordings(enveloped(room, game), room, (from) => enveloped(from, game))
}
