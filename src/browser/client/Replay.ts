/** The public types of a replay. The code that plays one is in `replay`, and loads when one is opened. */
import type { AnyGame } from "../../games/Game.ts"
import type { GameRoom } from "./Context.ts"

/** Where a replay stands. It keeps its identity until it changes. */
export interface Playback {
  readonly id: string
  /** While it plays, listeners hear of it about ten times a second. */
  readonly positionMs: number
  readonly durationMs: number
  readonly speed: number
  /** A replay pauses by itself at its end. */
  readonly isPaused: boolean
  /** The seats that this watcher may give to `connect` as `seat`. */
  readonly seats: ReadonlyArray<number>
  /** Whether it reached its size limit, and so stops before the end of its match. */
  readonly isCut: boolean
}

export interface ReplayControls {
  readonly playback: Playback
  pause(): void
  /** Continues, or at the end begins again. */
  play(): void
  /** Resolves once the views show that moment, or a later call has replaced this one. The events in between are skipped. */
  seek(positionMs: number): Promise<void>
  /** Pauses, and goes to the next recorded change, or with -1 to the previous one. */
  step(direction?: 1 | -1): Promise<void>
  /** 1 is the original speed. @throws ClientError unless it is above 0 and at most 64. */
  setSpeed(speed: number): void
}

/** A finished match, which a page draws like a live one. It ignores inputs and refuses moves. */
export type ReplayRoom<G extends AnyGame = AnyGame> = GameRoom<G> & ReplayControls
