/** A place in a replay, and the room's state there. Synchronous; a jump folds from the snapshot before it, some hundred ticks. */
import type { Event } from "../../protocol/Event.ts"
import type { Clock } from "../../protocol/Ids.ts"
import { after, type RecordedGame } from "../journal/Recorded.ts"
import { eventsOf, type Segment } from "../journal/Segment.ts"
import type { RoomState } from "../Room.ts"
import type { Replay } from "./Replay.ts"

export class ReplayCursor {
  /** The room at this place; `state.game` is the game's own. */
  state: RoomState
  /** The first and the last tick that there is a state of. */
  readonly first: Clock
  readonly last: Clock

  private readonly segments: ReadonlyArray<Segment>
  /** The state before each segment: its snapshot, or what was folded on the way through it. */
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

  /** Folds the next event, and gives it; null at the end. */
  step(): Event | null {
    while (this.at === this.events.length) {
      if (this.index + 1 === this.segments.length) return null
      this.enter(this.index + 1)
    }
    const event = this.events[this.at++]!
    this.state = after(this.game, this.state, event)
    return event
  }

  /** Goes to that tick, forwards or backwards; to the nearer end where it is beyond them, and in a gap to what follows that. */
  seek(clock: number): RoomState {
    const found = this.segments.findIndex((segment) => segment.clock >= clock)
    const goal = found < 0 ? this.segments.length - 1 : found
    if (goal !== this.index || clock < this.state.clock) {
      this.enter(this.starts.findLastIndex((start, at) => at <= goal && start !== null))
    }
    while (this.index < goal) {
      while (this.at < this.events.length) this.step()
      this.enter(this.index + 1)
    }
    while (this.at < this.events.length && (this.state.clock < clock || this.events[this.at]!._tag !== "tick")) {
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
