/** The pair of nodes that holds everything shown in a match between tabs (see `docs/architecture/tabs.md`). */
import { Schema } from "effect"
import { PeerId } from "./Ids.ts"
import { optional } from "./Optional.ts"
import { ReignRef } from "./ReignRef.ts"

/** 128 random bits. They name a pair or one run of a witness, or are a member's secret. */
export const Nonce = Schema.String.pipe(Schema.pattern(/^[0-9a-f]{32}$/))

export const Members = Schema.Array(PeerId).pipe(Schema.minItems(1), Schema.maxItems(2))

/** Each node stores its own. */
export const Membership = Schema.Union(
  /** The pair's only member. It holds all that was shown, and needs nobody's consent. */
  Schema.TaggedStruct("alone", {}),
  Schema.TaggedStruct("paired", {
    id: Nonce,
    other: PeerId,
    /** The one run of a meeting server that may grant for this pair. */
    witness: Schema.NullOr(Nonce),
    /** Whether this node has invited the other. */
    isInviter: Schema.Boolean
  }),
  /** No member. `released` is the consent that it has given, and repeats until it is no longer needed. */
  Schema.TaggedStruct("out", { released: optional(Schema.Struct({ id: Nonce, to: PeerId })) })
)
export type Membership = typeof Membership.Type

export const PairMessage = Schema.Union(
  /** From a host that is alone, to the follower that it wants as its partner. */
  Schema.TaggedStruct("invite", { id: Nonce, reign: ReignRef, witness: Schema.NullOr(Nonce) }),
  Schema.TaggedStruct("joined", { id: Nonce }),
  /** Asks the other member for its consent to continue without it. */
  Schema.TaggedStruct("release", { id: Nonce, isHost: Schema.Boolean }),
  /** From a new host that has read the receiver's logs, and wants to become the only member. */
  Schema.TaggedStruct("want", { id: Nonce, reign: ReignRef }),
  /** The consent, which its sender has stored. */
  Schema.TaggedStruct("released", { id: Nonce }),
  /** The sender has continued without this pair, or has never completed it. */
  Schema.TaggedStruct("over", { id: Nonce }),
  /** From the host to its followers. */
  Schema.TaggedStruct("members", { reign: ReignRef, members: Members })
)
export type PairMessage = typeof PairMessage.Type

/** A member's request to the witness. The fields are the witness's run, the pair's id and the member's secret. */
export const WitnessRequest = Schema.Tuple(Schema.Literal("register", "ask", "forget"), Nonce, Nonce, Nonce)
export type WitnessRequest = typeof WitnessRequest.Type
