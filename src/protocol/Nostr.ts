/** The part of the Nostr relay protocol (NIP-01) that `hostless meet` accepts from clients. */
import { Schema } from "effect"

/** The maximum size of a message to the relay. It fits the largest meeting message. */
export const messageBytesMax = 24 * 1024

export const subscriptionIdMax = 64

const hex = (digits: number) => Schema.String.pipe(Schema.pattern(new RegExp(`^[0-9a-f]{${digits}}$`)))
const SubscriptionId = Schema.String.pipe(Schema.minLength(1), Schema.maxLength(subscriptionIdMax))

export const NostrEvent = Schema.Struct({
  id: hex(64),
  pubkey: hex(64),
  created_at: Schema.Int,
  kind: Schema.Int,
  tags: Schema.Array(Schema.Array(Schema.String)),
  content: Schema.String,
  sig: hex(128)
})
export type NostrEvent = typeof NostrEvent.Type

/** Other conditions are ignored. */
export const Filter = Schema.Struct({
  kinds: Schema.optional(Schema.Array(Schema.Int).pipe(Schema.maxItems(64))),
  "#x": Schema.optional(Schema.Array(Schema.String.pipe(Schema.maxLength(128))))
})
export type Filter = typeof Filter.Type

export const ClientMessage = Schema.Union(
  Schema.Tuple(Schema.Literal("EVENT"), NostrEvent),
  Schema.Tuple([Schema.Literal("REQ"), SubscriptionId], Filter),
  Schema.Tuple(Schema.Literal("CLOSE"), SubscriptionId)
)
export type ClientMessage = typeof ClientMessage.Type
