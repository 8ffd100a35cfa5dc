/**
 * Maps time to vertical position. An election takes 10 ms between seconds of routine traffic, so no linear scale can
 * show both. This scale is linear during quiet periods and stretches wherever labels and arrows need room. It is
 * monotonic.
 */
import { countUpTo } from "../../core/diagnosis/trace/Recording.ts"
import type { Labelled } from "./Labels.ts"

const row = 21
/** The minimum vertical drop of an arrow. */
const fall = 20
/** The room below a lost message's label, so that no other label covers its cross. */
const belowLoss = 30

export interface Placed extends Labelled {
  y: number
  /** Null while the message is in flight. */
  endY: number | null
}

export class Axis {
  readonly placed: ReadonlyArray<Placed>
  private readonly knots: Array<{ readonly atMs: number; y: number }> = []

  /** `covers` returns the lanes that a label overlaps. */
  constructor(
    story: ReadonlyArray<Labelled>,
    now: { readonly atMs: number; readonly y: number },
    private readonly perMs: number,
    covers: (lane: number, text: string) => ReadonlyArray<number>
  ) {
    const placed = story.map((one): Placed => ({ ...one, y: 0, endY: null }))
    this.placed = placed
    const ends = placed.flatMap((one) => [
      { one, atMs: one.entry.atMs, isArrival: false },
      ...(one.entry.endMs! <= now.atMs ? [{ one, atMs: one.entry.endMs!, isArrival: true }] : [])
    ])
    const free = new Map<number, number>()
    const said = new Map<number, Placed>()
    let clearY = 0
    for (const { atMs, isArrival, one } of ends.sort((a, b) => a.atMs - b.atMs)) {
      const { lane, to } = one.entry
      const last = said.get(lane)
      if (isArrival) {
        one.endY = this.next(atMs, one.y + fall, (free.get(to!) ?? 0) - row / 4)
        free.set(to!, Math.max(free.get(to!) ?? 0, one.endY + row / 4))
      } else if (one.text === null) {
        one.y = one.copy === "first" && last !== undefined ? last.y : this.next(atMs)
      } else {
        const lanes = covers(lane, one.text)
        one.y = this.next(atMs, clearY, ...lanes.map((at) => (free.get(at) ?? 0) + row / 3))
        if (one.entry.isLost && one.entry.endMs! <= now.atMs) clearY = one.y + belowLoss
        for (const at of lanes) free.set(at, one.y + row * 2 / 3)
        said.set(lane, one)
      }
    }
    const shift = now.y - this.next(now.atMs, ...free.values())
    for (const one of [...this.knots, ...placed]) one.y += shift
    for (const one of placed) if (one.endY !== null) one.endY += shift
  }

  private next(atMs: number, ...least: ReadonlyArray<number>): number {
    const last = this.knots.at(-1) ?? { atMs, y: 0 }
    const y = Math.max(last.y + (atMs - last.atMs) * this.perMs, ...least)
    this.knots.push({ atMs, y })
    return y
  }

  yOf(atMs: number): number {
    const count = countUpTo(this.knots, atMs)
    const before = this.knots[count - 1]
    const after = this.knots[count]
    const from = before ?? after!
    return from.y +
      (atMs - from.atMs) * (before && after ? (after.y - before.y) / (after.atMs - before.atMs) : this.perMs)
  }

  timeOf(y: number): number {
    const at = this.knots.findLastIndex((knot) => knot.y <= y)
    const before = this.knots[at]
    const after = this.knots[at + 1]
    const from = before ?? after!
    return from.atMs +
      (y - from.y) * (before && after ? (after.atMs - before.atMs) / (after.y - before.y) : 1 / this.perMs)
  }
}
