/**
 * Draws a timeline: the view of the tick under way, and the tracked objects on their way to it. If the timeline or its time
 * has been corrected since the previous frame, the objects glide from where they were.
 */
import { distance, FadingErrors, mix, type Point, type Points } from "../smoothing/Smoothing.ts"
import type { Tick } from "./Timeline.ts"

export interface Drawn {
  readonly view: unknown
  readonly points: Points
}

/** A timeline at a fractional tick, which must not lie outside it. */
interface Moment {
  readonly ticks: ReadonlyArray<Tick>
  readonly time: number
}

export class Picture {
  /** The total distance of all corrections, in the units of the points. */
  mispredicted = 0
  private readonly errors: FadingErrors
  private readonly drawn = new WeakMap<Tick, Drawn>()
  private last: Moment | null = null

  constructor(private readonly drawnOf: (state: unknown) => Drawn, private readonly snapBeyond: number) {
    this.errors = new FadingErrors(snapBeyond)
  }

  /** `passedTicks` is the real time since the previous frame. Throws if the game's `view` or `track` does. */
  draw(now: Moment, passedTicks: number, nowMs: number): Drawn {
    const { errors, last } = this
    this.last = null
    const { points, view } = this.at(now)
    if (last !== null) {
      const gained = now.time - last.time
      const time = Math.max(last.time, now.ticks[0]!.clock)
      if (gained < 0 || gained > 2 * passedTicks + 1) this.glide(last, now, nowMs)
      else if (last.ticks !== now.ticks && time <= last.ticks.at(-1)!.clock) {
        this.mispredicted += this.glide({ ticks: last.ticks, time }, { ticks: now.ticks, time }, nowMs)
      }
    }
    this.last = now
    const shown: Record<string, Point> = {}
    for (const name in points) shown[name] = errors.shown(name, points[name]!, nowMs)
    return { view, points: shown }
  }

  /** Returns the total distance. */
  private glide(from: Moment, to: Moment, nowMs: number): number {
    const [before, after] = [this.at(from).points, this.at(to).points]
    let total = 0
    for (const name in after) {
      const far = distance(before[name] ?? after[name]!, after[name]!)
      if (far > 0) this.errors.moved(name, before[name]!, after[name]!, nowMs)
      total += far
    }
    return total
  }

  private at({ ticks, time }: Moment): Drawn {
    const index = Math.floor(time) - ticks[0]!.clock
    const from = this.of(ticks[index]!).points
    const { points: to, view } = this.of(ticks[index + 1] ?? ticks[index]!)
    const points: Record<string, Point> = {}
    for (const name in to) {
      const [a = to[name]!, b] = [from[name], to[name]!]
      points[name] = distance(a, b) > this.snapBeyond ? b : mix(a, b, time % 1)
    }
    return { view, points }
  }

  private of(tick: Tick): Drawn {
    return this.drawn.get(tick) ?? this.drawn.set(tick, this.drawnOf(tick.state)).get(tick)!
  }
}
