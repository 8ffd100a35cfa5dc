/** Passes the events that the rules have announced to the app's listeners. */
import { Expectations, type Predicted } from "../../core/client/prediction/Expectations.ts"
import { hear, type Heard, type Hearing } from "../../core/client/session/Hearing.ts"
import { seatIn } from "../../core/client/session/State.ts"
import type { Client } from "./Client.ts"
import { Listeners } from "./Listeners.ts"
import type { EventInfo, EventOptions } from "./Room.ts"

/** An app cannot listen until it has the room, so its first listeners also get the events of this long before. */
const earlyMs = 2_000

/** Null stands for a gap. */
type Delivery = Hearing["events"][number] | null

export class Events {
  private readonly confirmed = new Listeners<Delivery>()
  /** For the listeners that want predicted events: a frame has been predicted, or a view has had its events. */
  private readonly progress = new Listeners<"frame" | "view">()
  private heard: Heard | null = null
  /** Null once the first listeners have had them. */
  private early: Array<{ readonly atMs: number; readonly delivery: Delivery }> | null = []
  private hasDroppedEarly = false

  constructor(private readonly client: Client) {}

  listen(listener: (event: unknown, info: EventInfo) => void, options: EventOptions = {}): () => void {
    if (typeof listener !== "function") throw new TypeError("A listener must be a function.")
    const unknown = Object.keys(options).find((name) => !["predicted", "onCancel", "onGap"].includes(name))
    if (unknown !== undefined) throw new TypeError(`onEvent() knows predicted, onCancel and onGap, but not ${unknown}.`)
    // Listeners that are added together, as by the components of one render, all count as the first.
    if (this.early !== null) this.client.clock.after(0, this.catchUp)
    const confirmed = (one: Delivery): void =>
      one ? listener(one.event, { tick: one.tick, predicted: false }) : options.onGap?.()
    return options.predicted === true ? this.expect(confirmed, listener, options) : this.confirmed.add(confirmed)
  }

  /** Call it after each frame. */
  framed(): void {
    this.progress.emit("frame")
  }

  private expect(
    confirmed: (one: Delivery) => void,
    listener: (event: unknown, info: EventInfo) => void,
    { onCancel }: EventOptions
  ): () => void {
    const { play, session } = this.client
    const expectations = new Expectations(session.node!.tickRate)
    // Each call stands alone, so that one that throws loses no other event, and none follows the removal.
    const calls = new Listeners<() => void>()
    const deliver = (call: EventOptions["onCancel"], events: ReadonlyArray<Predicted>): void => {
      for (const { event, tick } of events) calls.emit(() => call?.(event, { tick, predicted: true }))
    }
    const passed = (): ReadonlyArray<Predicted> => expectations.passed(play.predictor?.base ?? play.shown!.view)
    const stops = [
      calls.add((call) => call()),
      this.confirmed.add((one) => {
        // The events that were predicted for a gap may well have happened.
        if (one === null && play.shown !== null) passed()
        if (one === null || expectations.confirmed(one)) confirmed(one)
      }),
      this.progress.add((kind) => {
        if (play.shown === null || this.early !== null) return
        if (kind === "view") deliver(onCancel, passed())
        else deliver(listener, expectations.predicted(play.predictor?.events ?? []))
      })
    ]
    return () => stops.forEach((stop) => stop())
  }

  /** Call it once the room's values show the latest view and seat. */
  update(isNewSeat: boolean): void {
    const { clock, play: { shown }, session } = this.client
    if (shown === null) return
    const seat = session.seat && (seatIn(session, shown.view) ?? "awaited")
    const { events, heard, isGap } = hear(this.heard, shown, { seat, isNewSeat })
    this.heard = heard
    for (const delivery of isGap ? [null, ...events] : events) {
      if (this.early === null) this.confirmed.emit(delivery)
      else this.early.push({ atMs: clock.nowMs(), delivery })
    }
    this.dropOld()
    this.progress.emit("view")
  }

  private dropOld(): void {
    while ((this.early?.[0]?.atMs ?? Infinity) < this.client.clock.nowMs() - earlyMs) {
      this.early!.shift()
      this.hasDroppedEarly = true
    }
  }

  private readonly catchUp = (): void => {
    const { confirmed, early } = this
    if (early === null || confirmed.isEmpty) return
    this.dropOld()
    if (this.hasDroppedEarly) confirmed.emit(null)
    // A listener may cause more events, which join the end of this list.
    for (const { delivery } of early) confirmed.emit(delivery)
    this.early = null
  }
}
