/**
 * Prediction with the game's own rules. It runs them from the confirmed state up to the input clock, with the player's
 * pending moves at their ticks. The other players make no new moves, so they keep doing what the state says.
 *
 * Views only mark what they contradict. The rules run when a frame is drawn, so several views cost one re-simulation, and a
 * hidden page costs none.
 */
import type { SeatId } from "../../protocol/Ids.ts"
import type { RoomView } from "../../protocol/View.ts"
import type { Numbered } from "../InputLedger.ts"
import { type ActionQueue, empty as noActions } from "../screen/ActionQueue.ts"
import { type Unconfirmed, unconfirmed } from "../screen/Unconfirmed.ts"
import type { ReceivedView } from "../screen/Views.ts"
import type { Points } from "../smoothing/Smoothing.ts"
import { Budget } from "./Budget.ts"
import type { Predicted } from "./Expectations.ts"
import { InputClock } from "./InputClock.ts"
import { Moves } from "./Moves.ts"
import { type Drawn, Picture } from "./Picture.ts"
import type { PredictedRules } from "./PredictedRules.ts"
import { Timeline } from "./Timeline.ts"

/** What prediction reads from its client. */
export interface Surroundings {
  /** A monotonic clock, to time the rules. */
  readonly stopwatchMs: () => number
  readonly actions: () => ActionQueue
}

export interface PredictorSettings extends Surroundings {
  readonly rules: PredictedRules
  readonly tickRate: number
  /** Null for a spectator, who is not drawn ahead by a round trip. */
  readonly seat: SeatId | null
  /** These are described in `Motion`. */
  readonly track?: ((view: unknown) => Points) | undefined
  readonly snapBeyond?: number | undefined
  readonly aheadMsMax?: number | undefined
  readonly budgetMs?: number | undefined
  readonly threw: (thrown: unknown) => void
}

/** How a frame was predicted. */
export interface PredictionMeasures {
  /** How many ticks the frame is ahead of the latest confirmed state. */
  readonly depthTicks: number
  /** How many confirmed states have contradicted the prediction in the last second. */
  readonly correctionsPerSecond: number
}

export class Predictor {
  readonly picture: Picture
  /** The view from which prediction starts. It is the latest one, unless that may already include a pending action. */
  base: RoomView | null = null
  /** The player's events in the ticks up to the latest frame. */
  events: ReadonlyArray<Predicted> = []
  private readonly clock: InputClock
  private readonly timeline: Timeline
  private readonly budget: Budget
  private readonly moves: Moves | null
  private unconfirmed: Unconfirmed | null = null
  private leadTicks = 0
  private drawnAtMs = -Infinity
  private correctedAtMs: ReadonlyArray<number> = []

  constructor(private readonly settings: PredictorSettings) {
    const { budgetMs = 8, rules, seat, snapBeyond = Infinity, threw, tickRate, track } = settings
    this.clock = new InputClock({ ...rules.prediction !== true && rules.prediction, tickRate })
    this.timeline = new Timeline(rules, threw)
    this.budget = new Budget(budgetMs)
    this.moves = seat === null ? null : new Moves(seat)
    this.picture = new Picture((state) => {
      const view = rules.view(state)
      return { view, points: track?.(view) ?? {} }
    }, snapBeyond)
  }

  /** Takes a round trip to the host. */
  measured(roundTripMs: number): void {
    if (this.moves !== null) this.clock.measured(roundTripMs)
  }

  /** Takes a newer view, with its `number` on the connection. `acknowledged` is the player's last input in it. */
  viewed(shown: ReceivedView, number: number | undefined, acknowledged: number, nowMs: number): void {
    const { epoch, view: { clock } } = shown
    this.clock.viewed({ clock, epoch, number }, nowMs)
    this.leadTicks = this.clock.timeAt(nowMs) - clock
    for (const tick of this.moves?.acknowledge(acknowledged) ?? []) this.clock.landed(tick, clock)
    this.rebase(shown, nowMs)
  }

  /** Returns the ticks that the pending inputs name. Call it whenever they may have changed. */
  name(pending: ReadonlyArray<Numbered>, nowMs: number): ReadonlyArray<number> | undefined {
    return this.moves?.name(pending, this.clock.tickFor(nowMs))
  }

  /** What to draw now. Null if there is no state to start from, or the game cannot show the predicted one. */
  draw(nowMs: number): Drawn & { readonly prediction: PredictionMeasures } | null {
    const { budget, leadTicks, settings: { aheadMsMax = 750, seat, stopwatchMs, threw, tickRate }, timeline } = this
    const latest = this.unconfirmed?.latest
    if (latest?.view.state === undefined) return null
    const base = this.rebase(latest, nowMs)
    const passedTicks = (nowMs - this.drawnAtMs) * tickRate / 1_000
    this.drawnAtMs = nowMs
    const moves = this.moves?.after(base) ?? []
    timeline.revise(moves)
    const known = timeline.ticks.at(-1)!
    const aim = Math.min(this.clock.timeAt(nowMs), latest.view.clock + leadTicks + aheadMsMax * tickRate / 1_000)
    const afforded = Math.max(base.clock, budget.limit(aim, known.isLast ? aim : known.clock, leadTicks, passedTicks))
    const beganMs = stopwatchMs()
    const computed = timeline.extend(Math.floor(afforded) + 1, moves)
    budget.spent(stopwatchMs() - beganMs, computed)
    const { ticks } = timeline
    const end = ticks.at(-1)!.clock
    const depthTicks = Math.min(end, Math.floor(afforded) + 1) - base.clock
    this.events = ticks.slice(1, depthTicks + 1).flatMap(({ clock: tick, events }) =>
      events.flatMap(({ event, to = seat }) => to === seat ? [{ event, tick }] : [])
    )
    try {
      const drawn = this.picture.draw({ ticks, time: Math.min(end, afforded) }, passedTicks, nowMs)
      return { ...drawn, prediction: { depthTicks, correctionsPerSecond: this.recent(nowMs).length } }
    } catch (thrown) {
      threw(thrown)
      return null
    }
  }

  /** Chooses the view to start from, and the actions to apply after it. */
  private rebase(latest: ReceivedView, nowMs: number): RoomView {
    const { clock, moves, settings: { actions, tickRate } } = this
    const { base: certain } = this.unconfirmed = unconfirmed(this.unconfirmed, latest, actions())
    // A result that takes a second must not hide what the others do. Its actions then wait for their confirmation.
    const isOverdue = Math.abs(latest.view.clock - certain.view.clock) > tickRate
    const { view } = isOverdue ? latest : certain
    moves?.act(isOverdue ? noActions : actions(), Math.floor(clock.timeAt(nowMs)) + 1)
    moves?.startFrom(view, view === latest.view)
    if (view !== this.base && !this.timeline.confirm(view)) this.correctedAtMs = [...this.recent(nowMs), nowMs]
    return this.base = view
  }

  private recent(nowMs: number): ReadonlyArray<number> {
    return this.correctedAtMs.filter((atMs) => nowMs - atMs < 1_000)
  }
}
