/** Records a node's rooms, and turns their failures into recordings. Synchronous. */
import type { Event, EventOf, RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { PackedRecording, RecordedFailure } from "../../../protocol/Recording.ts"
import { type Cause, recordingBytesMax } from "../../../protocol/Suspension.ts"
import { type RawFailure, recordedFailure } from "./Failures.ts"
import { SavedFailures } from "./SavedFailures.ts"
import { bytesOf, readFrom, toStore } from "./Stored.ts"
import { extended, type History, Tapes } from "./Tapes.ts"

export interface Named {
  readonly name: string
  readonly version: number
}

/** The events that a retry logs by itself, or that its returning players cause. */
const isRoutine = (event: Event | number): boolean =>
  typeof event === "number" || ["reigned", "timed", "idled", "away", "back", "settled"].includes(event._tag) ||
  (event._tag === "resumed" && event.repair === undefined)

/** The batch as the host tried it when the action at `index` failed. */
const triedAt = ({ actions, by, failed = [], seq }: EventOf<"actions">, index: number): Event => {
  const earlier = failed.filter(([at]) => at < index)
  const action = failed.find(([at]) => at === index)?.[1] ?? null
  return {
    _tag: "actions",
    seq,
    by,
    actions: [...actions.slice(0, index), action],
    ...(earlier.length > 0 && { failed: earlier })
  }
}

export class Recorder {
  readonly tapes = new Tapes()
  readonly failures = new SavedFailures()
  /** False on a gateway, which no backend's call or deletion reaches. */
  isOn = true

  constructor(private readonly game: Named, private readonly wallMs: () => number) {}

  /** Call it with all events that enter a room's log, whichever node has ordered them. */
  logged(before: RoomState | null, events: ReadonlyArray<Event>, after: RoomState): void {
    if (!this.isOn) return
    for (let at = 0; at < events.length; at++) {
      const event = events[at]!
      if (event._tag !== "actions" || event.errors === undefined) continue
      const history = extended(this.tapes.historyOf(before), events.slice(0, at))
      for (const { index, ...error } of event.errors) {
        const failure = { ...error, event: triedAt(event, index), result: "refused" } as const
        this.failures.save(this.recordingOf(after.room, history, failure), after, 0)
      }
    }
    // The room will drop its recording soon, and the operator may not have seen it yet.
    const ended = before?.suspended !== undefined && after.suspended === undefined ? readFrom(before) : null
    if (ended !== null && typeof ended !== "string") this.failures.save({ ...ended, room: after.room }, before, 0)
    this.tapes.append(before, events, after)
  }

  /** The recording of a failure that has followed `state` and then `events`. */
  ofFailure(
    failure: RawFailure & { readonly room: RoomId },
    state: RoomState | null,
    events: ReadonlyArray<Event> = []
  ): PackedRecording {
    const history = extended(this.tapes.historyOf(state), events)
    const recording = this.recordingOf(failure.room, history, recordedFailure(failure))
    return this.beforeRetry(recording) ?? recording
  }

  /** Keeps the recording of a failure that this node has met. */
  save(recording: PackedRecording, state: RoomState | null): void {
    if (this.isOn) this.failures.save(recording, state, 1)
  }

  /** The room's recent play, in bytes that fit into a message. */
  recent(state: RoomState): Uint8Array | null {
    return bytesOf(this.recordingOf(state.room, this.tapes.historyOf(state), null))
  }

  private recordingOf(room: RoomId, history: History, failure: RecordedFailure | null): PackedRecording {
    const { name, version } = this.game
    return { game: name, version, room, atMs: Math.max(0, Math.round(this.wallMs())), ...history, failure }
  }

  /** Every new process retries a suspended room. If that only repeats the error, the moves that led to it are kept. */
  private beforeRetry({ events, failure, from, version }: PackedRecording): PackedRecording | null {
    const hasPlayedOn = (from?.retried !== undefined && from.clock > from.retried.clock) || !events.every(isRoutine)
    const earlier = hasPlayedOn || failure!.result !== "suspended" ? null : readFrom(from)
    if (earlier === null || typeof earlier === "string" || earlier.version !== version) return null
    const isSame = earlier.failure!.rule === failure!.rule && earlier.failure!.message === failure!.message
    return isSame ? { ...earlier, failure: { ...failure!, event: earlier.failure!.event } } : null
  }
}

/** The field that saves a recording with a room that is suspended at `state`. */
export const storedWith = (
  recording: PackedRecording | undefined,
  state: RoomState | null,
  bytesMax: number = recordingBytesMax
): Pick<Cause, "recording"> => {
  const bytes = recording && state && toStore(recording, state, bytesMax)
  return bytes ? { recording: bytes } : {}
}
