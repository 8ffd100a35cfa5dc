/**
 * A reign is one host's period in charge, identified by its epoch and host. Every message from a host names its reign,
 * and messages from a reign older than the accepted one are ignored (fencing by epoch).
 */
import { Schema } from "effect"
import { Count, Epoch, PeerId, RoomId } from "./Ids.ts"
import { optional } from "./Optional.ts"
import { bytesUpTo } from "./PlainData.ts"
import { membersMax, ReignRef } from "./ReignRef.ts"

export { equals, membersMax, ReignRef } from "./ReignRef.ts"

/**
 * A reign, with the members that its host counted when it began. `root` is the first reign in its line of succession,
 * started by a node that knew of no other. Lines with different roots are unrelated, whatever their epochs.
 */
export const Reign = Schema.Struct({
  epoch: Epoch,
  host: PeerId,
  members: Schema.Array(PeerId).pipe(Schema.maxItems(membersMax)),
  root: ReignRef,
  /** The number of forced recoveries without a majority. Absent if there were none. */
  recoveries: optional(Count),
  /** Set if the latest change of members was a removal: that node, and the first epoch without it. */
  removed: optional(Schema.Struct({ peer: PeerId, epoch: Epoch }))
})
export type Reign = typeof Reign.Type

/** Why a reign began. */
export const ReignCause = Schema.Literal("start", "crash", "silence", "handover", "heal")
export type ReignCause = typeof ReignCause.Type

/** The maximum length of a declaration's `over`. */
export const overMax = 16

/** Declares a new reign, with its cause and the reigns that it ends with their hosts' consent (`over`). */
export const Declaration = Schema.Struct({
  reign: Reign,
  cause: ReignCause,
  over: Schema.Array(ReignRef).pipe(Schema.maxItems(overMax))
})
export type Declaration = typeof Declaration.Type

/** The maximum size of a proof, in bytes. An Ed25519 signature has 64. */
const proofBytesMax = 128

/**
 * Optional fields of all election and sync messages. `scope` names a room with its own host; without it the message
 * concerns the whole cluster. `proof` is a signature over the message. Both are reserved, so that per-room hosts and
 * keys can be added without changing the messages. A message with a scope has no effect on the cluster.
 */
export const marks = {
  scope: optional(RoomId),
  proof: optional(bytesUpTo(proofBytesMax))
}

/** Whether a message concerns the whole cluster, that is, has no `scope`. */
export const isOfCluster = (message: object): boolean => !("scope" in message)

/** Total order: by epoch, then by the host's id. Negative when `a` is older. */
export const compare = (a: ReignRef, b: ReignRef): number =>
  a.epoch !== b.epoch ? a.epoch - b.epoch : a.host < b.host ? -1 : a.host > b.host ? 1 : 0

export const ref = (reign: ReignRef): ReignRef => ({ epoch: reign.epoch, host: reign.host })

/** A copy with every field of the schema, and no others. */
export const storedPartOf = ({ epoch, host, members, recoveries, removed, root }: Reign): Reign => ({
  epoch,
  host,
  members,
  root,
  ...(recoveries !== undefined && { recoveries }),
  ...(removed !== undefined && { removed })
})
