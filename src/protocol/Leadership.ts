/** The handover messages for a Raft-elected host. The successor must hold all events before it becomes the leader. */
import { Schema } from "effect"
import { Cuts } from "./Event.ts"
import { ReignRef } from "./Reign.ts"

export const LeadershipMessage = Schema.Union(
  /** From the host: it has stopped ordering events. `cuts` holds its last event in each room. */
  Schema.TaggedStruct("offer", { reign: ReignRef, cuts: Cuts }),
  /** From the successor: it has all events up to the cuts and can be made leader. */
  Schema.TaggedStruct("taken", { reign: ReignRef })
)
export type LeadershipMessage = typeof LeadershipMessage.Type
