/** How far a client has seen a room's log, as it stores that between sessions. */
import { Schema } from "effect"
import { optional } from "./Optional.ts"
import { ReignMarks } from "./ReignMarks.ts"
import { RoomView } from "./View.ts"

export const StoredPosition = Schema.Struct({
  clock: RoomView.fields.clock,
  lineage: RoomView.fields.lineage,
  seq: RoomView.fields.seq,
  reigns: optional(ReignMarks),
  /** The date before which the room cannot expire. Missing if the client was about to return, as after an update. */
  untilMs: optional(Schema.Number),
  /** Set if the client has since shown another history, and has not yet reported the ticks that this undid. */
  unreportedTicks: optional(Schema.NonNegative),
  /** See `Cluster.foundedMs`. */
  foundedMs: optional(Schema.Number),
  /** See `Cluster.clusterId`. */
  clusterId: optional(Schema.String),
  /** Identifies the cluster, where one storage may serve several. */
  source: optional(Schema.String)
})
export type StoredPosition = typeof StoredPosition.Type
