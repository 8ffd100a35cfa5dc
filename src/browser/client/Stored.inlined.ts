/** The schemas of what a client keeps in a browser's storage. See `protocol/ForClients.inlined.ts` for how they reach a page. */
import { Schema } from "effect"
import { describe } from "../../protocol/described/Describe.ts"
import { Profile, RoomId, SeatId, SeatToken } from "../../protocol/Ids.ts"
import { optional } from "../../protocol/Optional.ts"
import { TokenChain } from "../../protocol/SeatTokens.ts"
import { StoredPosition } from "../../protocol/StoredPosition.ts"

const Wanted = Schema.Struct({
  room: RoomId,
  profile: Profile,
  /** Null while spectating. */
  token: Schema.NullOr(SeatToken),
  /** The token of a refused request. It is used again, so that a removed player stays removed. */
  refused: Schema.optional(SeatToken),
  /** Whether the client that stored this named no room when it connected. */
  isDefault: Schema.optional(Schema.Boolean),
  /** Identifies that client, because a page may have several in one room. */
  by: Schema.optional(Schema.String)
})
export type Wanted = typeof Wanted.Type

const KeptSeat = Schema.Struct({
  room: RoomId,
  profile: Profile,
  token: SeatToken,
  seat: SeatId,
  tokens: optional(TokenChain)
})

const MatchRecord = Schema.Struct({
  /** Between tabs, the name of the slot. */
  id: Schema.String,
  game: Schema.String,
  addresses: Schema.Array(Schema.String),
  room: RoomId,
  name: Schema.NullOr(Schema.String),
  others: Schema.Array(Schema.String),
  playedAtMs: Schema.Number,
  /** The match is offered until this time. */
  untilMs: Schema.Number,
  /** Between tabs: the game's link, and whether the slot is a spare. The seat is in the slot. */
  link: Schema.optional(Schema.String),
  isSpare: Schema.optional(Schema.Boolean),
  /** On a server: the seat, and the key that came with the page's link. */
  seat: Schema.optional(KeptSeat),
  key: Schema.optional(Schema.String)
})
export type MatchRecord = typeof MatchRecord.Type

export const keptSeats = describe(Schema.Array(KeptSeat))
export const matchRecord = describe(MatchRecord)
export const storedNames = describe(Schema.Array(Schema.String))
export const storedPosition = describe(StoredPosition)
export const tokenChain = describe(TokenChain)
export const wantedSeat = describe(Wanted)
