/** The measurements that the debug panel takes while it is open. */
import { type SessionDetails, simulateNetwork } from "../../../browser/client/index.ts"
import type { RoomView } from "../../../protocol/View.ts"
import type { Controller } from "../Controller.ts"
import { translate } from "./translate.ts"

export const sampleEveryMs = 1_000
export const samplesMax = 30
const eventsMax = 6

/** A client receives views rather than the log, so events are inferred by comparing two views. */
const between = (before: RoomView, after: RoomView): ReadonlyArray<string> => [
  ...Object.entries({ ...before.seats, ...after.seats }).flatMap(([seat, { away, profile: { name } }]) => {
    if (!before.seats[seat] || !after.seats[seat]) return `${name} ${after.seats[seat] ? "joins" : "leaves"}`
    if (before.seats[seat].away !== away) return `${name} is ${away ? "away" : "back"}`
    return after.acks[seat]?.[0] > before.acks[seat]?.[0] ? `input ${after.acks[seat]![0]} from ${name}` : []
  }),
  ...(before.match?.stage === after.match?.stage ? [] : [`match stage: ${after.match?.stage}`])
]

export class Gauges {
  /** Samples by graph name, oldest first. */
  readonly graphs = new Map<string, ReadonlyArray<number>>()
  events: ReadonlyArray<string> = []
  private shown: SessionDetails | null = null
  private totals: Record<string, number> = {}
  private framedMs = performance.now()
  private sampledMs = this.framedMs
  private slowestMs = 0

  constructor(private readonly controller: Controller) {}

  frame(nowMs: number): void {
    this.slowestMs = Math.max(this.slowestMs, nowMs - this.framedMs)
    this.framedMs = nowMs
    const before = this.shown
    const after = this.controller.session.details
    this.shown = after
    if (!before?.view || !after.view || before.view === after.view || before.view.room !== after.view.room) return
    const { seq } = after.view
    const told = [
      ...between(before.view, after.view),
      ...(before.epoch === after.epoch ? [] : [`epoch ${after.epoch} starts`])
    ]
    this.events = [...this.events, ...told.map((text) => `${seq}: ${translate(text)}`)].slice(-eventsMax)
  }

  sample(nowMs: number, pingMs: number): void {
    const { down, up } = simulateNetwork(this.controller.session)
    const { counters, epoch, view } = this.controller.session.details
    const { prediction } = this.controller
    const totals = {
      "Ticks/s": view?.clock ?? NaN,
      "Mispredicted px/s": counters.mispredicted,
      "Bytes in/s": down.bytes,
      "Bytes out/s": up.bytes,
      "Messages in/s": down.messages,
      "Messages out/s": up.messages
    }
    const rates = Object.entries(totals).map(([name, total]) =>
      [name, Math.max(0, 1_000 * (total - this.totals[name]!) / (nowMs - this.sampledMs) || 0)] as const
    )
    for (
      const [name, value] of [
        ...Object.entries({
          "Slowest frame, ms": this.slowestMs,
          "Round trip, ms": pingMs,
          Epoch: epoch ?? 0,
          ...prediction &&
            { "Ticks predicted": prediction.depthTicks, "Corrections/s": prediction.correctionsPerSecond }
        }),
        ...rates
      ]
    ) {
      this.graphs.set(name, [...this.graphs.get(name) ?? [], value].slice(-samplesMax))
    }
    Object.assign(this, { totals, sampledMs: nowMs, slowestMs: 0 })
  }
}
