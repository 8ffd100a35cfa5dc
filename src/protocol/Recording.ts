/** A room's state and the events since. It serves failures, saved positions and the simulator's findings. */
import { Schema } from "effect"
import { Event, RoomSnapshot } from "./Event.ts"
import { encodeBody } from "./Frame.ts"
import { Count, Name, RoomId, type Seq } from "./Ids.ts"
import { optional } from "./Optional.ts"
import { bodyReader } from "./Reading.ts"

/** The maximum number of events in a recording, including its ticks. */
export const recordedEventsMax = 1_000_000

export const RecordedFailure = Schema.Struct({
  rule: Schema.String,
  /** What the rule was applying. It follows the recording's last event. Null for a view or a bot. */
  event: Schema.NullOr(Event),
  message: Schema.String,
  /** The frames, one on each line, without the message. */
  stack: Schema.String,
  result: Schema.Literal("refused", "suspended", "ended", "ignored")
})
export type RecordedFailure = typeof RecordedFailure.Type

const Packed = Schema.Struct({
  game: Name,
  version: Count,
  room: RoomId,
  /** When it was made, in milliseconds since 1970. */
  atMs: Count,
  /** The state before the first event. Null if that event, or else the failure's, opens the room. */
  from: Schema.NullOr(RoomSnapshot),
  /** A number stands for that many ticks without inputs. */
  events: Schema.Array(Schema.Union(Count, Event)),
  failure: Schema.NullOr(RecordedFailure),
  /** Only in a suspended room: `from` lacks the game's state, which is the room's own and has this hash. */
  gameHash: optional(Count)
})
export type PackedRecording = typeof Packed.Type

export interface Recording extends Omit<PackedRecording, "events" | "gameHash"> {
  /** Numbered without gaps. They have all succeeded under the rules that recorded them. */
  readonly events: ReadonlyArray<Event>
}

export const isEmptyTick = (event: Pick<Event, "_tag"> & { readonly inputs?: ReadonlyArray<unknown> }): boolean =>
  event._tag === "tick" && event.inputs?.length === 0

export const emptyTick = (seq: number): Event => ({ _tag: "tick", inputs: [], seq: seq as Seq })

export const appendEvent = (events: Array<Event | number>, event: Event): void => {
  const last = events.at(-1)
  if (!isEmptyTick(event)) events.push(event)
  else if (typeof last === "number") events[events.length - 1] = last + 1
  else events.push(1)
}

export const encodeRecording = (recording: Recording): Uint8Array => {
  const events: Array<Event | number> = []
  for (const event of recording.events) appendEvent(events, event)
  return encodeBody({ ...recording, events }, "msgpack")
}

export const readPacked: (bytes: Uint8Array) => PackedRecording | null = bodyReader(Packed)

/** Returns null unless the events follow each other. */
export const unpack = (packed: PackedRecording): Recording | null => {
  const events: Array<Event> = []
  const last = (): { readonly seq: Seq } | null => events.at(-1) ?? packed.from
  const follows = ({ _tag, seq }: Event): boolean => last() === null ? _tag === "opened" : seq === last()!.seq + 1
  for (const entry of packed.events) {
    if (typeof entry !== "number") {
      if (!follows(entry)) return null
      events.push(entry)
    } else if (last() === null || events.length + entry > recordedEventsMax) return null
    else for (let left = entry; left > 0; left--) events.push(emptyTick(last()!.seq + 1))
  }
  const failed = packed.failure?.event
  return (failed ? follows(failed) : last() !== null) ? { ...packed, events } : null
}

/** Returns null unless the bytes are a recording. */
export const decodeRecording = (bytes: Uint8Array): Recording | null => {
  const packed = readPacked(bytes)
  return packed && unpack(packed)
}
