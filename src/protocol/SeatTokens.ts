/**
 * The tokens that move a seat from one node to another.
 *
 * A player's first token names the seat for as long as it exists. Every node that has served the player knows that
 * token, and every replica knows its hash, so neither may be enough to take the seat. A move therefore reveals the
 * seat's current token, and replaces it with one of which the log holds only the hash.
 */
import { Schema } from "effect"
import { Count, SeatToken, Seq, TokenHash } from "./Ids.ts"
import { optional } from "./Optional.ts"
import { ReignRef } from "./ReignRef.ts"

/** The token that the seat's next move must reveal. */
export const CurrentToken = Schema.Struct({
  hash: TokenHash,
  /** Set if the client does not replace its own token. A node then derives this one from the first token and the salt. */
  salt: optional(Schema.String.pipe(Schema.pattern(/^[0-9a-f]{32}$/)))
})
export type CurrentToken = typeof CurrentToken.Type

/** The number of earlier tokens that a client keeps. */
export const earlierMax = 16

/**
 * What a client presents when it asks a node for its seat: the token that the seat is to have from now on, and those
 * that it may have at present, newest first. There are several, because a reply can be lost and a move can be rolled
 * back.
 */
export const Renewal = Schema.Struct({
  next: SeatToken,
  earlier: Schema.Array(SeatToken).pipe(Schema.maxItems(earlierMax))
})
export type Renewal = typeof Renewal.Type

/** A position in a room's log at which a client had its seat, and the hash that names that seat's account. */
export const Grant = Schema.Struct({ reign: ReignRef, seq: Seq, holder: optional(TokenHash) })
export type Grant = typeof Grant.Type

/** Marks a request that the client repeats by itself. Unlike the player's own, it takes no seat from another device. */
export const Retry = Schema.Struct({
  grant: optional(Grant),
  /** Quick match has led the client here, so it may have the account's seat if that is away. */
  isSearch: optional(Schema.Literal(true)),
  /** The client has only come to give its seat up, so it must not get a new one. */
  isLeaving: optional(Schema.Literal(true))
})
export type Retry = typeof Retry.Type

/** What a client stores about the tokens of one seat. */
export const TokenChain = Schema.Struct({
  ...Renewal.fields,
  /** The seat's first token. */
  token: SeatToken,
  /** The node and room for which `next` was chosen. */
  at: Schema.String.pipe(Schema.maxLength(128)),
  /** The number of tokens chosen since a node last confirmed one. */
  unconfirmed: Count
})
export type TokenChain = typeof TokenChain.Type
