/**
 * Persists every event that a node applies, so that a match survives the loss of all its machines and can be replayed.
 * A journal never delays a tick or stops its node. The default journal stores nothing.
 */
import { Context, Effect, Schema } from "effect"
import type { Reservation } from "../../core/replication/updates/Namesakes.ts"
import type { Return } from "../../core/room/Renewal.ts"
import type { RoomState } from "../../core/room/Room.ts"
import type { Segment } from "../../core/storage/journal/Segment.ts"
import type { Held } from "../../core/storage/journal/WriteAhead.ts"
import type { Cut, Event, Head } from "../../protocol/Event.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { Recording, Trouble } from "../../protocol/Journal.ts"
import { DetailedError } from "../node/DetailedError.ts"

/** `disk`: a disk operation failed. `format`: the journal was written in another release's format. */
export class JournalError
  extends DetailedError<JournalError>()("JournalError", { reason: Schema.Literal("disk", "format") })
{}

export interface JournalService {
  /**
   * The journal's contents at start-up. `isWhole` is true if nothing that it had confirmed as stored is known to be
   * missing. Each room names its rules. Those of other rules are neither converted nor validated.
   */
  readonly found: Held & {
    readonly isWhole: boolean
    /** Set if an older build has run on this storage in between. */
    readonly returned?: Return | undefined
    /** The matches that keep their names closed until they get a migration. */
    readonly reserved?: ReadonlyArray<Reservation>
    /** Set if this tab has followed the match until now, as a light client, so that this is no restart. */
    readonly isCurrent?: boolean
    /** How much play light clients may have given up when they continued without their replicas. */
    readonly abandonedMs?: number
    /** The rooms that exist, but cannot be loaded. */
    readonly blocked?: ReadonlyArray<Head>
  }
  /** Durably stores the head that `current` returns for a blocked room, or that the room is no longer blocked. */
  readonly keepBlocked: (room: RoomId, current: () => Head | undefined) => Effect.Effect<void>
  /**
   * Records a room's next event and the resulting state. With a null event, records a snapshot that replaces the
   * earlier state. Never blocks: once 4,800 of a room's events are queued for the disk, a snapshot replaces them, which
   * leaves a gap in replays.
   */
  readonly append: (state: RoomState, event: Event | null) => void
  /** Call it when the node follows a host by state records. An event implies it. See `found.isWhole`. */
  readonly caughtUp: () => void
  /** Records that a room ended at `end` while this node was not following it. */
  readonly conclude: (end: Head) => void
  /** Leaves a room out of later checkpoints, because it is stored elsewhere. A restart may still find it. */
  readonly release: (room: RoomId) => void
  /**
   * Call this before appending a snapshot that undoes play. It keeps the room's history so far as a recording of its own
   * and returns that recording's id, or null if there is no history. `seed` is the snapshot's.
   */
  readonly keepUndone: (room: RoomId, seed: number) => string | null
  /** The last event of a room that is stored safely enough to show to clients. Infinity if there is no need to wait. */
  readonly keptUpTo: (room: RoomId) => number
  /**
   * Schedules an effect to run once everything appended so far is stored, and returns immediately. If more than 1,024
   * effects are pending, the oldest is dropped. Actions and effects count as stored once they are synced. A journal that has
   * stopped runs nothing until it resumes, unless play continues unsaved.
   */
  readonly onceKept: (effect: Effect.Effect<unknown>) => Effect.Effect<unknown>
  /** Like `onceKept`, but the logs that need no sync are sent first. */
  readonly acknowledge: (
    cuts: ReadonlyArray<Cut>,
    send: (cuts: ReadonlyArray<Cut>) => Effect.Effect<unknown>
  ) => Effect.Effect<unknown>
  /** False while the journal has stopped, or clients see moves that it has not written. */
  readonly isSaving: () => boolean
  /**
   * Runs the effect whenever more events have been stored, for the lifetime of the journal. The effect must be fast.
   */
  readonly watch: (effect: Effect.Effect<unknown>) => void
  readonly trouble: () => Trouble | null
  /** The rooms that can be replayed, newest first. */
  readonly recordings: Effect.Effect<ReadonlyArray<Recording>, JournalError>
  /** Reads a recording, with its snapshots, as far as this version has played it. Empty if the id is unknown. */
  readonly read: (id: string) => Effect.Effect<ReadonlyArray<Segment>, JournalError>
}

/** A journal that stores nothing. */
export const noJournal: JournalService = {
  found: { rooms: [], ends: [], isWhole: false },
  append: () => {},
  conclude: () => {},
  keepBlocked: () => Effect.void,
  caughtUp: () => {},
  release: () => {},
  keepUndone: () => null,
  acknowledge: (cuts, send) => send(cuts),
  isSaving: () => true,
  keptUpTo: () => Infinity,
  onceKept: (effect) => effect,
  watch: () => {},
  trouble: () => null,
  recordings: Effect.succeed([]),
  read: () => Effect.succeed([])
}

export class Journal extends Context.Reference<Journal>()("hostless/Journal", { defaultValue: () => noJournal }) {}
