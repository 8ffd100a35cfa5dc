/** What a room records once a dev node has put it into a position. See `core/room/Placement.ts`. */
import { Schema } from "effect"
import { type PeerId, Seq } from "./Ids.ts"
import { Outbox, Settlement } from "./Outbox.ts"
import { Suspension } from "./Suspension.ts"

/** The node of a vacant seat, whose player exists only in the position. */
export const vacantNode = "00000000-0000-0000-0000-000000000001" as PeerId

export const Placement = Schema.Struct({
  /** The latest `placed` or `continued` event, and the room's number on its timeline after that event. */
  seq: Seq,
  at: Seq,
  /** The seed of the position's matches. The room's own seed is its identity, and never changes. */
  seed: Schema.Int
})

export const Pause = Schema.Struct({
  /** The seats that are away in the position, and the answers that its rules have yet to get. */
  ...Suspension.pick("absent", "answers").fields,
  /** The seats that the position lacks. */
  newcomers: Suspension.fields.absent,
  /** The effects that are waiting in the position. Only those in the room's outbox are delivered. */
  waiting: Outbox.fields.pending,
  /** The effects that have been handled during the pause. */
  settled: Schema.Array(Settlement)
})
export type Pause = typeof Pause.Type
