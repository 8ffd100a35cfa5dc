/**
 * A position in a replay, with the room's state there. Synchronous; a seek applies a few hundred ticks from the
 * previous snapshot.
 */
import type { Event } from "../../../protocol/Event.ts"
import type { Clock } from "../../../protocol/Ids.ts"
import { after, type RecordedGame } from "../../room/Recorded.ts"
import type { RoomState } from "../../room/Room.ts"
import { ticksOf } from "../../room/Stepless.ts"
import { eventsOf, type Segment } from "../../storage/journal/Segment.ts"
import type { Replay } from "./Replay.ts"

export class ReplayCursor {
  /** The room's state at this position. `state.game` is the game's own state. */
  state: RoomState
  /** The first and last ticks of the replay. */
  readonly first: Clock
  readonly last: Clock

  private readonly segments: ReadonlyArray<Segment>
  /** The state before each segment: its snapshot, or a state cached when the cursor last entered it. */
  private readonly starts: Array<RoomState | null>
  private index = 0
  private events: ReadonlyArray<Event> = []
  private at = 0

  constructor(private readonly game: RecordedGame, { segments }: Pick<Replay, "segments">) {
    this.segments = segments
    this.starts = segments.map(({ from }) => from)
    this.state = this.starts[0]!
    this.first = this.state.clock
    this.last = segments.at(-1)!.clock
    this.enter(0)
  }

  /** How far the next event advances the clock. */
  get nextTicks(): number {
    const following = this.segments[this.index + 1]
    const next = this.events[this.at] ?? (following && eventsOf(this.game, following)[0])
    return next === undefined ? 0 : ticksOf(next)
  }

  /** Applies and returns the next event, or returns null at the end. */
  step(): Event | null {
    while (this.at === this.events.length) {
      if (this.index + 1 === this.segments.length) return null
      this.enter(this.index + 1)
    }
    const event = this.events[this.at++]!
    this.state = after(this.game, this.state, event)
    return event
  }

  /**
   * Moves forwards or backwards to a tick, clamped to the replay. A tick in a gap resolves to the first state after the
   * gap. A seek that ends in an idle stretch crosses all of it.
   */
  seek(clock: number): RoomState {
    const isBack = clock < this.state.clock
    const found = this.segments.findIndex((segment) => segment.clock >= clock)
    const goal = found < 0 ? this.segments.length - 1 : found
    if (goal !== this.index || isBack) {
      this.enter(this.starts.findLastIndex((start, at) => at <= goal && start !== null))
    }
    while (this.index < goal) {
      while (this.at < this.events.length) this.step()
      this.enter(this.index + 1)
    }
    while (this.at < this.events.length && (this.state.clock < clock || ticksOf(this.events[this.at]!) === 0)) {
      if (isBack && this.state.clock < clock && this.state.clock + this.nextTicks > clock) break
      this.step()
    }
    return this.state
  }

  private enter(index: number): void {
    this.state = this.starts[index] ??= this.state
    this.events = eventsOf(this.game, this.segments[index]!)
    this.index = index
    this.at = 0
  }
}
