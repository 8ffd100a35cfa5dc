/**
 * In a game without `step`, an empty tick only advances the room's clock. The host counts such ticks instead of ordering
 * them, and logs them as one `idled` event when a timer is due, or before the room's next event.
 *
 * The first tick after any other event is logged too. It ends a match that is over, completes a failover, and carries the
 * hash by which followers check the state in which the room stays.
 *
 * Idle tabs do the same for a `step` that changes nothing, but log an event every second, because such a game's app may
 * show the tick number.
 */
import { isEmptyTick } from "../../../protocol/Recording.ts"
import { phaseOf } from "../../room/Phase.ts"
import type { AnyRules, Draft, Event, RoomState } from "../../room/Room.ts"
import { isDue } from "../../room/RoomTime.ts"
import { idlesNow, mayIdle } from "../../room/Stepless.ts"
import { developmentOf } from "../faults/Development.ts"
import { revisionOf } from "../faults/Revision.ts"
import { isUnchanged } from "./Stillness.ts"
import { TickSchedule } from "./TickSchedule.ts"

/** How often an idle room is checked while its host may have to end it, unload it or free a seat. */
export const checkEveryMs = 500

/** How long one `keep-ticking` request lasts. */
const tickingMs = 2_000

const stillEveryMs = 1_000

interface Count {
  /** The ticks that have passed since the room's clock was at `clock`. */
  skipped: number
  clock: number
  /** The room's last tick, and the rules at that time. Reloaded rules may have another view. */
  seq: number
  revision: string
  /** How many more ticks need no check, and how many more have to be ordered one by one. */
  unchecked: number
  demanded: number
  /** In a game with `step`, the state before the last tick, if that was empty. */
  before?: RoomState | undefined
}

/** Whether the host sends the hash of the state after these events. */
export const isCompared = (events: ReadonlyArray<Event>, { seq }: RoomState, digestEvery: number): boolean =>
  seq % digestEvery === 0 || events.at(-1)?._tag === "idled"

export class IdleRooms {
  /** A lineage keeps its identity while one host has the room in memory, which is how long a count is valid. */
  private readonly counts = new WeakMap<RoomState["lineage"], Count>()

  /** `isResting` returns whether all nodes are idle tabs, and is null outside a tab. */
  constructor(
    private readonly game: AnyRules,
    readonly isResting: (() => boolean) | null = null,
    readonly schedule: TickSchedule = new TickSchedule(1_000 / game.tickRate)
  ) {}

  /** Whether every tick is ordered at present. */
  get ordersAll(): boolean {
    return !mayIdle(this.game) && this.isResting?.() !== true
  }

  /** The ticks that the room's clock lacks. No time passes in a room that is suspended or paused. */
  skipped(state: RoomState): number {
    const count = this.currentCount(state)
    return count?.clock === state.clock && phaseOf(state).plays && this.mayLog(state) ? count.skipped : 0
  }

  /** The event that brings the room's clock up to date, if it needs one. */
  catchUp(state: RoomState): ReadonlyArray<Draft> {
    const ticks = this.skipped(state)
    return ticks === 0 ? [] : [{ _tag: "idled", ticks }]
  }

  /** Counts a tick and returns true if the last check has found that it can be skipped. */
  skips(state: RoomState): boolean {
    if (this.skippable(state) <= 0) return false
    const count = this.countOf(state)
    count.unchecked--
    count.skipped++
    return true
  }

  /** Takes the room off the schedule for the ticks that need no check. Whatever wakes it has it checked. */
  rest(state: RoomState): void {
    const ticks = this.skippable(state)
    if (ticks <= 0) return
    const count = this.countOf(state)
    this.schedule.rest(state, ticks, (missedTicks) => {
      count.unchecked = 0
      count.skipped += missedTicks
    })
  }

  /** Has the room's next tick checked. */
  check(state: RoomState): void {
    this.countOf(state).unchecked = 0
  }

  /**
   * A runner calls this after a move, whose result it sends whole. Unless the move has changed the match's stage or its players,
   * the tick after it has nothing to do.
   */
  spareTick(before: RoomState, after: RoomState): void {
    const count = this.countOf(after)
    count.unchecked = 0
    const isSettled = after.seats === before.seats && after.match?.stage === before.match?.stage
    if (isSettled && count.seq === before.seq) count.seq = after.seq
  }

  /** Drops the ticks that have been counted but not logged. */
  forget(state: RoomState): void {
    const count = this.countOf(state)
    count.skipped = 0
    count.unchecked = 0
  }

  /** Has the room's next tick logged. */
  nudge(state: RoomState): void {
    this.countOf(state).seq = 0
  }

  keepTicking(state: RoomState): void {
    this.countOf(state).demanded = this.ticksIn(tickingMs)
    this.check(state)
  }

  /**
   * The events to order in the place of a tick's `drafts`. `dueInTicks` counts from the room's clock. A room that `isQuiet`
   * needs no check before then.
   */
  tick(state: RoomState, drafts: ReadonlyArray<Draft>, dueInTicks: number, isQuiet = false): ReadonlyArray<Draft> {
    if (drafts.length === 0 || !this.mayLog(state)) return drafts
    if (mayIdle(this.game)) return this.condensed(state, drafts, dueInTicks, isQuiet)
    const count = this.countOf(state)
    const { before } = count
    const isStill = !this.ordersAll && before?.seq === state.seq - 1 &&
      isUnchanged(before, state)
    const events = isStill
      ? this.condensed(state, drafts, Math.min(dueInTicks, this.ticksIn(stillEveryMs)), false)
      : [...this.catchUp(state), ...drafts]
    if (events.length > 0) count.before = events.length === 1 && isEmptyTick(drafts[0]!) ? state : undefined
    return events
  }

  /** How many more ticks need no check. */
  private skippable(state: RoomState): number {
    const count = this.currentCount(state)
    return count?.seq !== state.seq || this.ordersAll ? 0 : count.unchecked
  }

  private condensed(
    state: RoomState,
    drafts: ReadonlyArray<Draft>,
    dueInTicks: number,
    isQuiet: boolean
  ): ReadonlyArray<Draft> {
    const count = this.countOf(state)
    const revision = revisionOf(this.game)
    const ticks = this.skipped(state) + 1
    const isEmpty = count.demanded === 0 && isEmptyTick(drafts.at(-1)!)
    count.demanded = Math.max(0, count.demanded - 1)
    count.unchecked = 0
    if (
      isEmpty && drafts.length === 1 && count.seq === state.seq && count.revision === revision && ticks < dueInTicks
    ) {
      count.clock = state.clock
      count.skipped = state.suspended === undefined ? ticks : 0
      if (state.suspended === undefined && developmentOf(this.game) === undefined) {
        count.unchecked = Math.min(dueInTicks - ticks, isQuiet ? Infinity : this.ticksIn(checkEveryMs)) - 1
      }
      return []
    }
    const events: ReadonlyArray<Draft> = isEmpty && drafts.length === 1 && !this.reachesDeadline(state, ticks)
      ? [{ _tag: "idled", ticks }]
      : [...this.catchUp(state), ...drafts.slice(0, -1), isEmpty ? { _tag: "idled", ticks: 1 } : drafts.at(-1)!]
    count.seq = drafts.at(-1)!._tag === "tick" ? state.seq + events.length : 0
    count.revision = revision
    return events
  }

  /** That tick gets its own event, so that the time before it has passed even if the timer fails. */
  private reachesDeadline({ time }: RoomState, ticks: number): boolean {
    return time !== undefined && isDue({ ...time, elapsedMs: time.elapsedMs + ticks * 1_000 / this.game.tickRate })
  }

  private mayLog(state: RoomState): boolean {
    return phaseOf(state).maySkipTicks && (idlesNow(this.game) || !mayIdle(this.game))
  }

  private ticksIn(ms: number): number {
    return Math.ceil(ms * this.game.tickRate / 1_000)
  }

  /** The count of a resting room lacks the ticks that it has missed, so this wakes the room. */
  private currentCount({ lineage, room }: RoomState): Count | undefined {
    const count = this.counts.get(lineage)
    if (count !== undefined) this.schedule.wake(room)
    return count
  }

  private countOf(state: RoomState): Count {
    const { clock, lineage } = state
    const count = this.currentCount(state) ?? { skipped: 0, clock, seq: 0, revision: "", unchecked: 0, demanded: 0 }
    this.counts.set(lineage, count)
    return count
  }
}
