/** A replay that a node shows. To screens it is a room like any other; what is special about it goes over HTTP. */
import { Schema } from "effect"
import { Count, type RoomId, SeatId } from "./Ids.ts"
import type { Recording } from "./Journal.ts"

/** No name that people type has two hyphens in a row. */
export const showingPrefix = "replay--"

export const isShowing = (room: string | null): boolean => room?.startsWith(showingPrefix) === true

export const speeds = [0.25, 0.5, 1, 2, 4, 8, 16] as const

/** What is not said stays as it is. */
export const Steering = Schema.partialWith(
  Schema.Struct({
    /** Jumps to this tick. */
    to: Count,
    /** Steps so many ticks on, or back. */
    by: Schema.Int,
    speed: Schema.Literal(...speeds),
    isPlaying: Schema.Boolean,
    /** Leaves the recording here: whoever takes a seat in this room gets this one, and bots play the others. A jump ends that. */
    playAs: SeatId
  }),
  { exact: true }
)
export type Steering = typeof Steering.Type

/** A moment worth finding. `crash`, `silence`, `handover`, `heal`, `start`: why another host went on. `gap`: events are missing. */
export interface Mark {
  readonly kind:
    | "joined"
    | "left"
    | "away"
    | "point"
    | "won"
    | "crash"
    | "silence"
    | "handover"
    | "heal"
    | "start"
    | "gap"
  readonly clock: number
  /** The player's name; empty where it is about none. */
  readonly who: string
}

export interface Showing {
  /** Where screens see it, and the room that it is of. */
  readonly room: RoomId
  readonly of: RoomId
  readonly first: number
  readonly last: number
  readonly speed: typeof speeds[number]
  readonly isPlaying: boolean
  readonly playedAs: SeatId | null
  /** As far as they have been found: that takes some seconds for an hour. */
  readonly marks: ReadonlyArray<Mark>
}

/** What a page may offer. `featured`: what the node was started for. */
export interface Programme {
  readonly recordings: ReadonlyArray<Recording>
  readonly featured: RoomId | null
}

/** So many ticks as `4:07`, or `1:04:07`. */
export const timeOf = (ticks: number, tickRate: number): string => {
  const seconds = Math.floor(ticks / tickRate)
  const [hours, minutes] = [Math.floor(seconds / 3_600), Math.floor(seconds / 60) % 60]
  const padded = (part: number) => `${part}`.padStart(2, "0")
  return `${hours > 0 ? `${hours}:${padded(minutes)}` : minutes}:${padded(seconds % 60)}`
}
