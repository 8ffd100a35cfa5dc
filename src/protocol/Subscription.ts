/** What both directions of a client's session refer to (see `Session.ts`). */
import { Schema } from "effect"

export { awaitsRepair } from "./Repair.ts"

/** Increases with each `join` of a client, across all nodes. It is meaningful only to that client. At most 2³² − 1. */
export const Subscription = Schema.Int.pipe(Schema.between(1, 0xffff_ffff))

/** Why a seat was refused. The moderator and the rules can lock a room (`locked`) and remove a player (`removed`). */
export const SeatRefusal = Schema.Literal("full", "no-room", "too-many-rooms", "started", "locked", "removed")
export type SeatRefusal = typeof SeatRefusal.Type

/** Why a node does not give a client its seat or room. `SeatError` explains each reason. */
export const Refusal = Schema.Literal(
  ...SeatRefusal.literals,
  "ended",
  "closed",
  "version",
  "token",
  "address",
  "auth",
  "outdated",
  "migration",
  "unloadable",
  "expired",
  "refused"
)
export type Refusal = typeof Refusal.Type
