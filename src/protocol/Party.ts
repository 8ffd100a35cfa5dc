/** The messages between the players of one link, beside those of their game. */
import { Schema } from "effect"
import { Count, PeerId, Profile, RoomId, SeatId, TokenHash } from "./Ids.ts"
import { knownMax, Member } from "./Members.ts"
import { optional } from "./Optional.ts"

const PlayerName = Profile.fields.name
const Hex = (digits: number) => Schema.String.pipe(Schema.pattern(new RegExp(`^[0-9a-f]{${digits}}$`)))
const Text = Schema.String.pipe(Schema.maxLength(256))
const bytes = (most: number) => Schema.Uint8ArrayFromSelf.pipe(Schema.filter(({ length }) => length <= most))

/** A player who waits for a seat. `round` is the first match that the player did not play in. */
export const Queued = Schema.Struct({ room: RoomId, round: Count })
export type Queued = typeof Queued.Type

/** What a tab says of its player, who may have no seat. */
export const Visitor = Schema.Struct({ name: Schema.NullOr(PlayerName), queued: Schema.NullOr(Queued) })
export type Visitor = typeof Visitor.Type

/** A seat that a tab's own player has taken at `atMs`. Unlike its number, `tokenHash` never names another player's seat. */
export const SeatClaim = Schema.Struct({
  room: RoomId,
  seat: SeatId,
  tokenHash: TokenHash,
  name: PlayerName,
  atMs: Count
})
export type SeatClaim = typeof SeatClaim.Type

export const claimsMax = 8
export const SeatClaims = Schema.Array(SeatClaim).pipe(Schema.maxItems(claimsMax))

/** A node without a card claims no `seats`. The newest claim comes last. */
export const PlayerRecord = Schema.Struct({ ...Visitor.fields, seats: optional(SeatClaims) })
export type PlayerRecord = typeof PlayerRecord.Type

export const StoredPlayers = Schema.Array(Schema.Tuple(PeerId, PlayerRecord)).pipe(Schema.maxItems(knownMax))

/** A `move` for a tab that has no link with the moderator. It may be passed on `hops` more times besides the last. */
export const SealedMove = Schema.Struct({ to: PeerId, hops: Schema.Int.pipe(Schema.between(0, 2)), sealed: bytes(512) })
export type SealedMove = typeof SealedMove.Type

/**
 * A call over a link. `visitor` stands in for the card if either side has none. With `move`, the moderator asks a tab to
 * continue the match under a new invitation.
 */
export const PartyCall = Schema.Union(
  Schema.TaggedStruct("visitor", Visitor.fields),
  Schema.TaggedStruct("move", { invitation: Text })
)
export type PartyCall = typeof PartyCall.Type

/** Whether a tab is `waiting` for a match, or is in one that is still `fresh` or has been `played`. */
export const Standing = Schema.Literal("waiting", "fresh", "played")
export type Standing = typeof Standing.Type

export const moderatedMax = 256
export const companionsMax = 32

/** What a light client must know of the rooms that it does not hold. */
export const RoomsOutline = Schema.Struct({
  standing: Standing,
  moderators: Schema.Array(Schema.Struct({ room: RoomId, moderator: TokenHash })).pipe(Schema.maxItems(moderatedMax))
})
export type RoomsOutline = typeof RoomsOutline.Type

const Attendee = Schema.Struct({ member: Member, ...PlayerRecord.fields })

/** The part of a card that describes the tab's player. */
export const PartyCard = Schema.Struct({
  ...Attendee.fields,
  /** Set by a replica. */
  rooms: optional(RoomsOutline),
  /** The linked nodes that have no card, of which light clients would otherwise not know. */
  companions: optional(Schema.Array(Attendee).pipe(Schema.maxItems(companionsMax)))
})
export type PartyCard = typeof PartyCard.Type

const Stamp = Schema.Struct({ tab: Hex(32), atMs: Schema.JsonNumber })

export const playersListedMax = 8
export const echoesMax = 32

/**
 * Tells the tabs of a link's other matches about this one, through the meeting servers. A `call` gets a `reply`, and that a
 * `confirm`. Both echo the stamp that they answer, which proves that they are recent.
 */
export const Signpost = Schema.Struct({
  kind: Schema.Literal("call", "reply", "confirm"),
  stamp: Stamp,
  echo: Schema.NullOr(Stamp),
  /** More stamps that it answers, if many tabs have called at once. */
  echoes: optional(Schema.Array(Stamp).pipe(Schema.maxItems(echoesMax))),
  match: Schema.Union(Schema.Literal(""), Hex(8)),
  standing: Standing,
  players: Schema.Array(PlayerName).pipe(Schema.maxItems(playersListedMax))
})
export type Signpost = typeof Signpost.Type

/** An attempt to join by code is named by the guest's commitment: the hash of its public key and its name. */
const attempt = Hex(64)

/** The messages of joining by code, in their order (see `core/tab/CodeCheck`). The guest repeats its last one. */
export const CodeMessage = Schema.Union(
  Schema.TaggedStruct("knock", { attempt }),
  Schema.TaggedStruct("key", { attempt, publicKey: bytes(32) }),
  Schema.TaggedStruct("reveal", { attempt, publicKey: bytes(32), name: Schema.NullOr(PlayerName) }),
  Schema.TaggedStruct("pending", { attempt }),
  Schema.TaggedStruct("admitted", { attempt, sealed: bytes(1_024) }),
  Schema.TaggedStruct("refused", { attempt, reason: Schema.Literal("declined", "expired", "attempts") })
)
export type CodeMessage = typeof CodeMessage.Type
