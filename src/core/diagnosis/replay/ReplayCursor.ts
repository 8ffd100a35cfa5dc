/**
 * A position in a replay, with the room's state there. Synchronous; a seek applies a few hundred ticks from the
 * previous snapshot.
 */
import type { Event } from "../../../protocol/Event.ts"
import type { Clock } from "../../../protocol/Ids.ts"
import { upgradeRoom } from "../../../upgrade/Room.ts"
import { after, type RecordedGame } from "../../room/Recorded.ts"
import type { RoomState } from "../../room/Room.ts"
import { ticksOf } from "../../room/Stepless.ts"
import { eventsOf, type Segment } from "../../storage/journal/Segment.ts"
import { type Replay, rulesFor } from "./Replay.ts"

export class ReplayCursor {
  /** The first and last ticks of the replay. */
  readonly first: Clock
  readonly last: Clock

  private readonly segments: ReadonlyArray<Segment>
  /** The state before each segment: its snapshot, or a state cached when the cursor last entered it. */
  private readonly starts: Array<RoomState | null>
  private readonly rules: RecordedGame
  /** The state in the form in which `rules` stored it, and its present form. */
  private stored: RoomState
  private upgraded: { readonly of: RoomState; readonly state: RoomState } | null = null
  private index = 0
  private events: ReadonlyArray<Event> = []
  private at = 0

  constructor(private readonly game: RecordedGame, { segments }: Pick<Replay, "segments">) {
    this.rules = rulesFor(game, { segments })
    this.segments = segments
    this.starts = segments.map(({ from }) => from)
    this.stored = this.starts[0]!
    this.first = this.stored.clock
    this.last = segments.at(-1)!.clock
    this.enter(0)
  }

  /** The room's state at this position. */
  get state(): RoomState {
    const { game, stored } = this
    if (this.upgraded?.of !== stored) this.upgraded = { of: stored, state: upgradeRoom(stored, game, null) }
    return this.upgraded.state
  }

  /** How far the next event advances the clock. */
  get nextTicks(): number {
    const following = this.segments[this.index + 1]
    const next = this.events[this.at] ?? (following && eventsOf(this.rules, following)[0])
    return next === undefined ? 0 : ticksOf(next)
  }

  /** Applies and returns the next event, or returns null at the end. */
  step(): Event | null {
    while (this.at === this.events.length) {
      if (this.index + 1 === this.segments.length) return null
      this.enter(this.index + 1)
    }
    const event = this.events[this.at++]!
    this.stored = after(this.rules, this.stored, event)
    return event
  }

  /**
   * Moves forwards or backwards to a tick, clamped to the replay. A tick in a gap resolves to the first state after the
   * gap. A seek that ends in an idle stretch crosses all of it.
   */
  seek(clock: number): RoomState {
    const isBack = clock < this.stored.clock
    const found = this.segments.findIndex((segment) => segment.clock >= clock)
    const goal = found < 0 ? this.segments.length - 1 : found
    if (goal !== this.index || isBack) {
      this.enter(this.starts.findLastIndex((start, at) => at <= goal && start !== null))
    }
    while (this.index < goal) {
      while (this.at < this.events.length) this.step()
      this.enter(this.index + 1)
    }
    while (this.at < this.events.length && (this.stored.clock < clock || ticksOf(this.events[this.at]!) === 0)) {
      if (isBack && this.stored.clock < clock && this.stored.clock + this.nextTicks > clock) break
      this.step()
    }
    return this.state
  }

  private enter(index: number): void {
    this.stored = this.starts[index] ??= this.stored
    this.events = eventsOf(this.rules, this.segments[index]!)
    this.index = index
    this.at = 0
  }
}
