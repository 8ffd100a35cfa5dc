/** The messages between a dev server and its nodes, which travel over Node's IPC channel. */
import { Schema } from "effect"

const { Int, Literal, NullOr, optional, Struct, TaggedStruct, Union } = Schema
const Flag = Schema.Boolean
const List = Schema.Array
const Text = Schema.String

/** A process that has this environment variable and an IPC channel is a dev node. */
export const devVariable = "HOSTLESS_DEV_NODE"

/** An error in the developer's code. The frames name its source files, and `definition` is one for the rule's first line. */
const Problem = Struct({ message: Text, frames: List(Text), definition: optional(Text) })
export type Problem = typeof Problem.Type

/** A room's timeline as the text of a recording, from which a new node can continue. */
const Checkpoint = Struct({ room: Text, file: Text, isPaused: Flag })
export type Checkpoint = typeof Checkpoint.Type

const Heads = List(Struct({ room: Text, seq: Int }))
export type Heads = typeof Heads.Type

/**
 * A node answers each request, in order. New rules take `prepare`, `switch` and `run`, each on all nodes before the next,
 * so that no two nodes apply an event under different rules.
 */
export const Request = Union(
  /** The first request. `rooms` are those of the previous nodes. */
  TaggedStruct("start", { rooms: List(Checkpoint) }),
  /** Imports the rules again, and stops ordering events. */
  TaggedStruct("prepare", {}),
  /** Adopts the prepared rules, after applying the events up to `heads`. */
  TaggedStruct("switch", { heads: Heads }),
  /** Orders events again. The rooms wait while the code `isBroken`. */
  TaggedStruct("run", { isBroken: Flag }),
  /** Reports a checkpoint of each room. */
  TaggedStruct("save", {})
)
export type Request = typeof Request.Type

const Answer = Union(
  TaggedStruct("started", { url: Text, guestKey: Text, needsMajority: Flag }),
  /** `fixed` names the changed members that only a restart can apply. */
  TaggedStruct("prepared", { heads: Heads, fixed: List(Text) }),
  TaggedStruct("unloadable", Problem.fields),
  TaggedStruct("done", {})
)
export type Answer = typeof Answer.Type

export const Report = Union(
  TaggedStruct("answer", { answer: Answer }),
  /** Sent several times a second. Only the host lists its rooms. */
  TaggedStruct("heartbeat", { rooms: List(Struct({ room: Text, isSuspended: Flag })) }),
  TaggedStruct("checkpoint", Checkpoint.fields),
  TaggedStruct("log", {
    text: Text,
    isError: Flag,
    rule: Text,
    /** Null for a bot. */
    at: NullOr(Struct({ room: Text, tick: Int })),
    /** Any node may compute a view any number of times. `key` names the line, and the rest names the state. */
    view: optional(Struct({ key: Text, seq: Int, hash: Schema.Number }))
  }),
  /** Output that every node has, such as that of the module's top level. It is shown once for each save. */
  TaggedStruct("shared", { text: Text, isError: Flag }),
  TaggedStruct("notice", { text: Text }),
  TaggedStruct("failure", {
    ...Problem.fields,
    room: Text,
    tick: Int,
    rule: Text,
    move: NullOr(Text),
    result: Literal("refused", "suspended", "ended", "ignored"),
    /** Whether it also concerns a page that opens later. */
    isLasting: Flag
  })
)
export type Report = typeof Report.Type
export type ReportOf<Tag extends Report["_tag"]> = Extract<Report, { readonly _tag: Tag }>
