/** The entries and snapshots with which 0.4.0 carried a committed match over to a new version of the game. */
import { Schema } from "effect"
import { Count, PeerId } from "../../protocol/Ids.ts"
import { membersMax } from "../../protocol/Reign.ts"

export const format = 4

/** The term and the index of a log's last entry. */
export const Age = Schema.Tuple(Count, Count)
export type Age = typeof Age.Type

/** Describes the log that a node had when it left the version `from`. */
export const Report = Schema.TaggedStruct("report", {
  node: PeerId,
  from: Count,
  age: Age,
  voters: Schema.Array(PeerId).pipe(Schema.maxItems(membersMax)),
  /** False if the log lists only an earlier node with the same id, whose entries this one does not have. */
  counts: Schema.Boolean
})
export type Report = typeof Report.Type

/** One of the parts of a node's migrated snapshot. */
export const Part = Schema.TaggedStruct("part", {
  node: PeerId,
  at: Count,
  of: Count,
  bytes: Schema.Uint8ArrayFromSelf
})
export type Part = typeof Part.Type

/** The state of a log that is waiting for its match. With empty lists, it also replaces each of the old commands. */
export const Awaiting = Schema.TaggedStruct("awaiting", { reports: Schema.Array(Report), parts: Schema.Array(Part) })
export type Awaiting = typeof Awaiting.Type

export const CarryoverRecord = Schema.Union(Awaiting, Report, Part)
export type CarryoverRecord = typeof CarryoverRecord.Type

/** The state after the last entry of a stored log, whether that entry is committed or not. */
export const Tip = Schema.Struct({
  age: Age,
  /** When it was written, in milliseconds since 1970. */
  atMs: Schema.Number,
  /** A snapshot of the rooms, or `Awaiting`. */
  state: Schema.Uint8ArrayFromSelf
})
export type Tip = typeof Tip.Type
