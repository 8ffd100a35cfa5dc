/**
 * Messages of the bully election (Garcia-Molina, 1982), extended with an epoch as fencing token and replies to
 * COORDINATOR.
 */
import { Schema } from "effect"
import { Cuts } from "./Event.ts"
import { Count, Epoch, PeerId, Seq } from "./Ids.ts"
import { optional } from "./Optional.ts"
import { Declaration, marks, Reign, ReignRef } from "./Reign.ts"

/** Starts an election. A node sends it to all live nodes with higher ids. */
export const Election = Schema.TaggedStruct("election", { ...marks, epoch: Epoch })

/** A reply to `Election`: the sender follows this reign and has just heard from its host. */
export const Hosted = Schema.TaggedStruct("hosted", { ...marks, reign: ReignRef })

/** A reply to `Election`: the sender is alive and takes over the election. */
export const Ok = Schema.TaggedStruct("ok", { ...marks, epoch: Epoch })

/**
 * Claims the host role. Repeated until it is answered.
 *
 * `over` lists the reigns whose hosts have agreed to end them (by handover or healing); their followers accept the
 * claim without checking whether their host is alive.
 */
export const Coordinator = Schema.TaggedStruct("coordinator", { ...marks, ...Declaration.fields })

/** The sender has accepted this reign; all older ones are fenced off. */
export const Accepted = Schema.TaggedStruct("accepted", { ...marks, reign: ReignRef })

/** Rejects a claim and reports the sender's own reign. `hostLive` is whether that reign's host responds over a link. */
export const Refused = Schema.TaggedStruct("refused", {
  ...marks,
  claimed: ReignRef,
  reign: Schema.NullOr(Reign),
  hostLive: Schema.Boolean
})

/** The sender withdraws its COORDINATOR claim. Nodes that accepted it wait for a later one. */
export const Withdrawn = Schema.TaggedStruct("withdrawn", { ...marks, reign: ReignRef })

/** Asks which reign a peer has accepted. A host sends it after a stall, before it resumes. */
export const ReignQuery = Schema.TaggedStruct("reign-query", { nonce: Count })
export const ReignAnswer = Schema.TaggedStruct("reign-answer", {
  ...marks,
  nonce: Count,
  reign: Schema.NullOr(Reign)
})

/** Asks a host whether it is alive. It replies with `ProbeAnswer`. */
export const Probe = Schema.TaggedStruct("probe", { nonce: Count })
export const ProbeAnswer = Schema.TaggedStruct("probe-answer", { nonce: Count })

/** Decides which of two reigns survives when a partition heals. The fields are compared in order. */
export const Weight = Schema.Struct({
  /** The number of forced recoveries without a majority. Absent if there were none. */
  recoveries: optional(Count),
  seated: Schema.Boolean,
  members: Count,
  seq: Seq
})
export type Weight = typeof Weight.Type

/**
 * Sent between two hosts that have found each other, with the weight of the sender's reign. Weights change while
 * messages are in flight, so only the host of the higher reign compares them. It sets `lighter` to the recipient's
 * reign if that reign must yield.
 */
export const HealOffer = Schema.TaggedStruct("heal-offer", {
  ...marks,
  reign: ReignRef,
  weight: Weight,
  lighter: Schema.NullOr(ReignRef)
})

/** The host of the lighter reign yields, so the other host may claim its nodes. */
export const HealYield = Schema.TaggedStruct("heal-yield", { ...marks, reign: ReignRef, to: ReignRef })

/**
 * The host names its successor and stops ordering events. `cuts` holds its last event in each room. Inputs that it has
 * not applied follow in the input conversation.
 */
export const HandOver = Schema.TaggedStruct("hand-over", {
  ...marks,
  reign: ReignRef,
  to: PeerId,
  cuts: Cuts
})

export const BullyMessage = Schema.Union(
  Election,
  Hosted,
  Ok,
  Coordinator,
  Accepted,
  Refused,
  Withdrawn,
  ReignQuery,
  ReignAnswer,
  Probe,
  ProbeAnswer,
  HealOffer,
  HealYield,
  HandOver
)
export type BullyMessage = typeof BullyMessage.Type
