/** What of a game, and of a room's state, journals and replays go by. */
import type { Schema } from "effect"
import type { Event } from "../../protocol/Event.ts"
import type { TokenHash } from "../../protocol/Ids.ts"
import type { Trailer } from "../../protocol/Journal.ts"
import * as Room from "../Room.ts"
import { hash } from "../StateHash.ts"

/** Every `Game` is one. */
export interface RecordedGame extends Room.AnyRules {
  readonly name: string
  readonly version: number
  readonly State: Schema.Schema.AnyNoContext
  readonly Input: Schema.Schema.AnyNoContext
  // oxlint-disable-next-line typescript/no-explicit-any -- a game's states are its own
  readonly outcome: (state: any) => Trailer["outcome"]
}

/** A state hash is kept of each event whose number is a multiple of this. */
export const hashEvery = 60

/** Of all that matters to play, and of no secret: a replay has the same as the room that it is of. */
export const hashOf = ({ clock, game, match, seats }: Room.RoomState): number =>
  hash([clock, game, match, seats.map(({ inputHash, profile, seat }) => [seat, inputHash, profile.name])])

/** Eight bits of the game's state. Once a hash differs, these tell at which event that began. */
export const printOf = ({ game }: Room.RoomState): number => hash(game) & 0xff

/** The state after the next event. What the rules throw ends the room, as it did in play; after that only numbers go on. */
export const after = (game: Room.AnyRules, state: Room.RoomState, event: Event): Room.RoomState => {
  const next = Room.fold(game, state, event, state.reign, () => {})
  return typeof next === "string" ? { ...state, seq: event.seq } : next
}

const nobody = "0".repeat(64) as TokenHash

/** Replays are handed round, and to a node a token's hash is as good as the token. */
export const withoutSecrets = ({ moderation, seats, ...state }: Room.RoomState): Room.RoomState => ({
  ...state,
  seats: seats.map((record) => ({ ...record, tokenHash: nobody })),
  ...(moderation && { moderation: { ...moderation, moderator: nobody, barred: moderation.barred.map(() => nobody) } })
})

export const withoutSecret = (event: Event): Event => event._tag === "seated" ? { ...event, tokenHash: nobody } : event
