/** A replay that a node is showing. Clients see it as an ordinary room; playback is controlled over HTTP. */
import { Schema } from "effect"
import { Count, type RoomId, SeatId } from "./Ids.ts"
import type { Recording } from "./Journal.ts"

export const speeds = [0.25, 0.5, 1, 2, 4, 8, 16] as const

/** Playback controls. Omitted fields are left unchanged. */
export const Steering = Schema.partialWith(
  Schema.Struct({
    /** Jumps to this tick. */
    to: Count,
    /** Steps forwards by this many ticks, or backwards if negative. */
    by: Schema.Int,
    speed: Schema.Literal(...speeds),
    isPlaying: Schema.Boolean,
    /**
     * Branches off the recording: the player who joins the room gets this seat, and bots play the others. Seeking ends
     * the branch.
     */
    playAs: SeatId
  }),
  { exact: true }
)
export type Steering = typeof Steering.Type

/**
 * A notable moment in a replay. `crash`, `silence`, `handover`, `heal` and `start` are changes of host, by cause. `gap`
 * means that events are missing.
 */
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
  /** The player's name, or empty if the mark is not about a player. */
  readonly who: string
}

export interface Showing {
  /** The room in which clients watch the replay. `of` is the room that was recorded. */
  readonly room: RoomId
  readonly of: RoomId
  readonly first: number
  readonly last: number
  readonly speed: typeof speeds[number]
  readonly isPlaying: boolean
  readonly playedAs: SeatId | null
  /** The marks found so far. Scanning an hour of play takes a few seconds. */
  readonly marks: ReadonlyArray<Mark>
}

/** The recordings that a page can offer. `featured` is the replay that the node was started to show. */
export interface Programme {
  /** Newest first. */
  readonly recordings: ReadonlyArray<Recording>
  /** Set if there are older ones. Pass it as the parameter `after`. */
  readonly next?: string
  readonly featured: RoomId | null
}

/** Formats a number of ticks as `4:07` or `1:04:07`. */
export const timeOf = (ticks: number, tickRate: number): string => {
  const seconds = Math.floor(ticks / tickRate)
  const hours = Math.floor(seconds / 3_600)
  const minutes = Math.floor(seconds / 60) % 60
  const padded = (part: number) => `${part}`.padStart(2, "0")
  return `${hours > 0 ? `${hours}:${padded(minutes)}` : minutes}:${padded(seconds % 60)}`
}
