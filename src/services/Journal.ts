/**
 * What a node keeps of its rooms beyond its process: everything that it folds, so that a match outlives all its machines, and can be
 * seen again. A journal never holds a tick up and never ends its node. Without one, which is the default, nothing is kept.
 */
import { Context, Effect, Schema } from "effect"
import type { Segment } from "../core/journal/Segment.ts"
import type { Held } from "../core/journal/WriteAhead.ts"
import type { RoomState } from "../core/Room.ts"
import type { Event, Head } from "../protocol/Event.ts"
import type { RoomId } from "../protocol/Ids.ts"
import type { Recording, Trouble } from "../protocol/Journal.ts"
import { Told } from "./Told.ts"

/** `disk`: it has said no. `format`: another release of hostless has written this journal. */
export class JournalError extends Told<JournalError>()("JournalError", { reason: Schema.Literal("disk", "format") }) {}

export interface JournalService {
  /** What it held at the start. `isWhole`: nothing is known to be missing of what it had said to be kept. */
  readonly found: Held & { readonly isWhole: boolean }
  /**
   * A room's next event and the state after it; without an event, a snapshot in place of what was there. Never waits. When 4,800 events
   * of a room wait for the disk, a snapshot takes their place, and replays have a gap.
   */
  readonly append: (state: RoomState, event: Event | null) => void
  /** The room has ended there, out of this node's sight. */
  readonly conclude: (end: Head) => void
  /** The event up to which screens may rely on the room's log; Infinity where nothing is to be waited for. */
  readonly keptUpTo: (room: RoomId) => number
  /** Has the effect run once all that was appended so far is kept, and does not wait for that. Of more than 1,024 the oldest is dropped. */
  readonly onceKept: (effect: Effect.Effect<unknown>) => Effect.Effect<unknown>
  /** The effect is run whenever more is kept, as long as the journal is there. It must not take long. */
  readonly watch: (effect: Effect.Effect<unknown>) => void
  readonly trouble: () => Trouble | null
  /** The rooms that can be seen again, the newest first. */
  readonly recordings: Effect.Effect<ReadonlyArray<Recording>, JournalError>
  /** All that is kept of one, snapshots included, up to the last event that was written; nothing where there is no such one. */
  readonly read: (id: string) => Effect.Effect<ReadonlyArray<Segment>, JournalError>
}

/** Keeps nothing. */
export const noJournal: JournalService = {
  found: { rooms: [], ends: [], isWhole: false },
  append: () => {},
  conclude: () => {},
  keptUpTo: () => Infinity,
  onceKept: (effect) => effect,
  watch: () => {},
  trouble: () => null,
  recordings: Effect.succeed([]),
  read: () => Effect.succeed([])
}

export class Journal extends Context.Reference<Journal>()("hostless/Journal", { defaultValue: () => noJournal }) {}
