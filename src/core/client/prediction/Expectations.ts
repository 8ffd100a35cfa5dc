/**
 * Gives one listener each event once, although it is predicted again with every re-simulation and then confirmed.
 *
 * A predicted event has no number, and a correction can move it to another tick. So two events count as the same if they
 * are equal and their ticks are close, and equal events are paired in order.
 */
import type { Announcement } from "../../../protocol/Announced.ts"
import { isSame } from "../../data/Same.ts"
import type { Position } from "../session/Views.ts"

export interface Predicted {
  readonly event: unknown
  readonly tick: number
}

interface Entry {
  readonly first: Predicted
  /** The tick at which it was last predicted. */
  tick: number
  /** Its event in the room's log, once it is confirmed. */
  seq: number | null
}

/** How far a correction may move an event. A cancellation waits that long too. */
const shiftMsMax = 200
/** Prediction never runs this far ahead, so the clock of such an event has been set back. */
const aheadMsMax = 3_000

export class Expectations {
  /** The events that the listener has had, and that the state from which prediction starts does not include. */
  private entries: Array<Entry> = []
  private readonly shiftTicks: number

  constructor(private readonly tickRate: number) {
    this.shiftTicks = Math.max(2, shiftMsMax * tickRate / 1_000)
  }

  /** Takes all events of the predicted ticks, oldest first, and returns those that are new. */
  predicted(events: ReadonlyArray<Predicted>): ReadonlyArray<Predicted> {
    const unpaired = new Set(this.entries)
    return events.filter((one) => {
      const known = this.find(unpaired, one)
      if (known === undefined) return this.entries.push({ first: one, tick: one.tick, seq: null })
      known.tick = one.tick
      return !unpaired.delete(known)
    })
  }

  /** Takes a confirmed event, and returns whether it is new. */
  confirmed(one: Announcement): boolean {
    const known = this.find(this.entries.filter(({ seq }) => seq === null), one)
    if (known === undefined) this.entries.push({ first: one, tick: one.tick, seq: one.seq })
    else known.seq = one.seq
    return known === undefined
  }

  /** Takes the position from which prediction starts, after its events. Returns those that can no longer happen. */
  passed({ clock, seq }: Position): ReadonlyArray<Predicted> {
    const isOver = (entry: Entry): boolean =>
      (entry.seq === null ? entry.tick + this.shiftTicks < clock : entry.seq <= seq)
      || entry.tick > clock + aheadMsMax * this.tickRate / 1_000
    const cancelled = this.entries.filter((entry) => entry.seq === null && isOver(entry))
    this.entries = this.entries.filter((entry) => !isOver(entry))
    return cancelled.map(({ first }) => first)
  }

  private find(entries: Iterable<Entry>, { event, tick }: Predicted): Entry | undefined {
    for (const entry of entries) {
      if (Math.abs(entry.tick - tick) <= this.shiftTicks && isSame(entry.first.event, event)) return entry
    }
    return undefined
  }
}
