/** What `hostless backup`, `restore` and `rooms discarded` and the watchers of replays ask of an engine. Each outcome has its operation's tag. */
import { Schema } from "effect"
import { RoomSnapshot } from "./Event.ts"
import { Count, RoomId } from "./Ids.ts"
import { ReplayAnswer, ReplayRequest } from "./MatchReplay.ts"
import { optional } from "./Optional.ts"

/** Play stops at `begin`. It resumes at `cancel`, or if no `keep` comes in time, unless `finish` has made the stop final. */
export const Stop = Schema.TaggedStruct("stop", {
  id: Count,
  step: Schema.Literal("begin", "keep", "finish", "cancel")
})
export type Stop = typeof Stop.Type

export const Operation = Schema.Union(
  Stop,
  Schema.TaggedStruct("space", {}),
  /** The state must name its rules. */
  Schema.TaggedStruct("restore", { state: RoomSnapshot }),
  Schema.TaggedStruct("discarded", { after: Schema.NullOr(RoomId) }),
  Schema.TaggedStruct("history", { key: Schema.String }),
  /** A page of the matches that a peer has stored but does not list, because the running version does not continue them. */
  Schema.TaggedStruct("set-aside", { after: Schema.NullOr(Schema.String) }),
  Schema.TaggedStruct("replays", { request: ReplayRequest })
)
export type Operation = typeof Operation.Type

/**
 * - `closed`: it is stored, but these rules cannot run it.
 * - `present`: the match is here already, and is left as it is.
 * - `unused`: it does not fit these rules, and nobody has played in it.
 * - `set-aside`: no migration connects its version with these rules.
 * - `taken`: another match has its name, or the player has other data.
 * - `ended`: the match has ended here, or has been deleted.
 * - `unkept`: these servers keep no replays.
 */
export const Restored = Schema.Literal(
  "restored",
  "closed",
  "present",
  "unused",
  "set-aside",
  "taken",
  "ended",
  "unkept"
)
export type Restored = typeof Restored.Type

/** A history that has lost to another one. */
export const Discarded = Schema.Struct({
  key: Schema.String,
  room: RoomId,
  version: Count,
  events: Count,
  players: Schema.Array(Schema.String)
})
export type Discarded = typeof Discarded.Type

/** A room or file that exists, and the reason why it cannot be read. */
const Unreadable = Schema.Struct({ id: Schema.String, detail: Schema.String })
export type Unreadable = typeof Unreadable.Type

/** A state names its rules. */
export const StoredRoom = Schema.Union(RoomSnapshot, Unreadable)
export type StoredRoom = typeof StoredRoom.Type

export const Outcome = Schema.Union(
  /** False if some server has played on since `begin`. */
  Schema.TaggedStruct("stop", { isStopped: Schema.Boolean }),
  /** Null where there is no limit. */
  Schema.TaggedStruct("space", { rooms: Schema.NullOr(Count) }),
  Schema.TaggedStruct("restore", { result: Restored }),
  Schema.TaggedStruct("discarded", { histories: Schema.Array(Discarded), next: Schema.NullOr(RoomId) }),
  Schema.TaggedStruct("history", { state: Schema.NullOr(RoomSnapshot) }),
  /** The first page also counts the files on this peer's disk that no backup holds. */
  Schema.TaggedStruct("set-aside", {
    rooms: Schema.Array(StoredRoom),
    leftOut: optional(Schema.Struct({ replays: Count, expired: Count })),
    next: Schema.NullOr(Schema.String)
  }),
  Schema.TaggedStruct("replays", { answer: ReplayAnswer })
)
export type Outcome = typeof Outcome.Type
export type OutcomeOf<T extends Outcome["_tag"]> = Extract<Outcome, { readonly _tag: T }>
