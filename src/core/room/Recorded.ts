/** The parts of a game and of a room's state that journals and replays depend on. */
import type { Schema } from "effect"
import type { Event } from "../../protocol/Event.ts"
import { hash } from "../data/StateHash.ts"
import { nobody } from "./Moderation.ts"
import * as Room from "./Room.ts"

/** Every `Game` satisfies this. */
export interface RecordedGame extends Room.AnyRules {
  readonly name: string
  readonly version: number
  readonly State: Schema.Schema.AnyNoContext
  readonly Input: Schema.Schema.AnyNoContext
}

/** A state hash is stored after each event whose seq is a multiple of this. */
export const hashEvery = 60

/** Hashes everything that affects play and no secrets, so a replay has the same hashes as its room. */
export const hashOf = ({ clock, game, match, seats }: Room.RoomState): number =>
  hash([clock, game, match, seats.map(({ inputHash, profile, seat }) => [seat, inputHash, profile.name])])

/** An 8-bit fingerprint of the game's state. When a hash differs, fingerprints locate the first differing event. */
export const printOf = ({ game }: Room.RoomState): number => hash(game) & 0xff

/**
 * The state after the next event. If the rules throw, the room ends as it did in play; later events only advance the
 * seq.
 */
export const after = (game: Room.AnyRules, state: Room.RoomState, event: Event): Room.RoomState => {
  const next = Room.applyUntried(game, state, event, state.reign, () => {})
  return typeof next === "string" ? { ...state, seq: event.seq } : next
}

/** Replays get shared, and the moderator's hash is enough to moderate. */
export const withoutSecrets = (
  { barredAliases: _b, barredEarlier: _e, moderation, seats, undo: _undo, ...state }: Room.RoomState
): Room.RoomState => ({
  ...state,
  seats: seats.map(({ aliases: _a, current: _, ...record }) => ({ ...record, tokenHash: nobody })),
  ...(moderation && { moderation: { ...moderation, moderator: nobody, barred: moderation.barred.map(() => nobody) } })
})

export const withoutSecret = (event: Event): Event => {
  if (event._tag === "adopted") return { ...event, tokenHash: nobody }
  if (event._tag !== "seated" && event._tag !== "back") return event
  const { current: _, ...rest } = event
  if (rest._tag === "back") return rest
  const { aliases: _a, ...seated } = rest
  return { ...seated, tokenHash: nobody }
}
