/** A trace of a simulated or real cluster, from which the lab and the page draw their diagrams. */
import { Option, Schema } from "effect"
import { bodyBytesMax } from "./Frame.ts"
import { Count, Name, PeerId } from "./Ids.ts"
import { optional } from "./Optional.ts"
import { bytesUpTo } from "./PlainData.ts"

const Text = Schema.String.pipe(Schema.maxLength(2_000))

/**
 * The kind of a message or note. Notes are `state` (a node's observation), `fault` (an injected fault) and `broken` (a
 * violated guarantee).
 */
export const Kind = Schema.Literal("discovery", "election", "sync", "log", "input", "beat", "state", "fault", "broken")
export type Kind = typeof Kind.Type

const common = {
  atMs: Schema.Number.pipe(Schema.between(-1e13, 1e13)),
  kind: Kind,
  label: Text,
  /** The decoded message, or the text of the note. */
  detail: Text,
  /** The node's role and epoch from this point on. */
  role: optional(Schema.Literal("host", "peer", "electing", "stopped", "dead")),
  epoch: optional(Count)
}

/**
 * A message if it has `to`, the recipient's lane; otherwise a note, possibly `about` another lane. `endMs` is when the
 * message arrived or was lost.
 */
export const Entry = Schema.Struct({
  ...common,
  lane: Count,
  to: optional(Count),
  about: optional(Count),
  /** Set with `role`: the lane of the node's host, which may be its own. */
  host: optional(Count),
  /** A message's content in a few words. It is shown in place of `label`. */
  caption: optional(Text),
  /** Why the recipient ignored this message. On a note: why its node has just ignored a message. */
  ignored: optional(Text),
  endMs: optional(Schema.Finite),
  isLost: optional(Schema.Boolean),
  /** Why the message was lost, if that is known. */
  lost: optional(Text),
  /** On a fault that cuts or heals the network: the cuts from then on, such as `A ↔ B`. Empty if there is none. */
  cuts: optional(Text)
})
export type Entry = typeof Entry.Type

/** The JSON contents of a `.hostless-trace` file. Entries are sorted by time. */
export const Trace = Schema.Struct({
  hostlessTrace: Schema.Literal(1),
  lanes: Schema.Array(Name).pipe(Schema.maxItems(256)),
  entries: Schema.Array(Entry)
})
export type Trace = typeof Trace.Type

/** Parses a trace, or returns null if the text is not a valid one. */
export const readTrace = (text: string): Trace | null =>
  Option.getOrNull(Schema.decodeOption(Schema.parseJson(Trace))(text))

/** A note as a node records it, with peer ids instead of lanes. */
export const Note = Schema.Struct({ ...common, about: optional(PeerId), host: optional(PeerId) })
export type Note = typeof Note.Type

/** One real node's record from `fromMs` to `toMs` on its own wall clock. */
export const NodeRecord = Schema.Struct({
  peerId: PeerId,
  fromMs: Schema.Finite,
  toMs: Schema.Finite,
  /** The nodes that the record mentions, including this one. */
  peers: Schema.Array(Schema.Tuple(PeerId, Name)),
  /** Pairs of a conversation and a message tag. */
  tags: Schema.Array(Schema.Tuple(Text, Text)),
  /** Three little-endian doubles per message; see `core/diagnosis/trace/MessageRing`. */
  messages: bytesUpTo(bodyBytesMax),
  /** The contents of some messages, by their index in `messages`. */
  details: Schema.Array(Schema.Tuple(Count, Text)),
  /** The captions of some of those messages. */
  captions: Schema.Array(Schema.Tuple(Count, Text)),
  notes: Schema.Array(Note)
})
export type NodeRecord = typeof NodeRecord.Type

/** The MessagePack response to `GET /api/trace`: the queried node's encoded record, followed by those of its peers. */
export const NodeRecords = Schema.Array(bytesUpTo(bodyBytesMax))

/** How long nodes keep their trace, in milliseconds. */
export const traceKeptMs = 30_000
/** The time span that `GET /api/trace/newest` returns, in milliseconds. */
export const traceNewestMs = 2_000
