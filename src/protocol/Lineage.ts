/** A room's history of hosts. Views contain it, so clients need it without the schemas of events. */
import { Schema } from "effect"
import { Clock, Seq } from "./Ids.ts"
import { ReignRef } from "./Reign.ts"

/** One reign in a room's history, with its first event and the clock before that event. */
export const LineageEntry = Schema.Struct({ reign: ReignRef, seq: Seq, clock: Clock })
export type LineageEntry = typeof LineageEntry.Type
