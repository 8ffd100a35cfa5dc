/** What happened in a cluster, simulated or real: for the diagram of the lab and of the page. */
import { Option, Schema } from "effect"
import { bodyBytesMax } from "./Frame.ts"
import { Count, Name, PeerId } from "./Ids.ts"
import { bytesUpTo } from "./PlainData.ts"

const Text = Schema.String.pipe(Schema.maxLength(2_000))
const maybe = <A, I>(schema: Schema.Schema<A, I>) => Schema.optionalWith(schema, { exact: true })

/** Of messages; and of notes: what a node has found (`state`), what was done to it (`fault`), a promise that is `broken`. */
export const Kind = Schema.Literal("discovery", "election", "sync", "log", "input", "beat", "state", "fault", "broken")
export type Kind = typeof Kind.Type

const told = {
  atMs: Schema.Number.pipe(Schema.between(-1e13, 1e13)),
  kind: Kind,
  label: Text,
  /** A message as it was decoded, or a note's sentence. */
  detail: Text,
  /** What its node is from now on, and in which reign. */
  role: maybe(Schema.Literal("host", "peer", "electing", "stopped", "dead")),
  epoch: maybe(Count)
}

/** A message if it goes `to` another lane; else a note, which may be `about` one. `endMs`: when it arrived, or was lost. */
export const Entry = Schema.Struct({
  ...told,
  lane: Count,
  to: maybe(Count),
  about: maybe(Count),
  /** With a `role`: whom it follows, or itself. */
  host: maybe(Count),
  endMs: maybe(Schema.Finite),
  isLost: maybe(Schema.Boolean)
})
export type Entry = typeof Entry.Type

/** A `.hostless-trace`, as JSON. Entries are in the order of their times. */
export const Trace = Schema.Struct({
  hostlessTrace: Schema.Literal(1),
  lanes: Schema.Array(Name).pipe(Schema.maxItems(256)),
  entries: Schema.Array(Entry)
})
export type Trace = typeof Trace.Type

/** Null where the text is none. */
export const readTrace = (text: string): Trace | null =>
  Option.getOrNull(Schema.decodeOption(Schema.parseJson(Trace))(text))

/** As a node tells it, which knows of no lanes. */
export const Note = Schema.Struct({ ...told, about: maybe(PeerId), host: maybe(PeerId) })
export type Note = typeof Note.Type

/** What one real node has seen from `fromMs` to `toMs` of its own wall clock. */
export const NodeRecord = Schema.Struct({
  peerId: PeerId,
  fromMs: Schema.Finite,
  toMs: Schema.Finite,
  /** Itself among them. */
  peers: Schema.Array(Schema.Tuple(PeerId, Name)),
  /** Each a conversation and a message's tag. */
  tags: Schema.Array(Schema.Tuple(Text, Text)),
  /** Doubles, little-endian, three for each message: `core/trace/MessageRing`. */
  messages: bytesUpTo(bodyBytesMax),
  /** Of some messages, by their place among those. */
  details: Schema.Array(Schema.Tuple(Count, Text)),
  notes: Schema.Array(Note)
})
export type NodeRecord = typeof NodeRecord.Type

/** `GET /api/trace`, as MessagePack: the encoded record of the node that was asked, then those of its peers. */
export const NodeRecords = Schema.Array(bytesUpTo(bodyBytesMax))

/** For how long nodes keep theirs, in milliseconds. */
export const traceKeptMs = 30_000
/** How much of that `GET /api/trace/newest` tells. */
export const traceNewestMs = 2_000
