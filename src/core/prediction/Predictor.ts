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
import type { ReceivedView } from "../screen/Views.ts"
import type { Points } from "../smoothing/Smoothing.ts"
import { Budget } from "./Budget.ts"
import { InputClock } from "./InputClock.ts"
import { type Drawn, Picture } from "./Picture.ts"
import type { PredictedRules } from "./PredictedRules.ts"
import { type Move, Timeline } from "./Timeline.ts"

export interface PredictorSettings {
  readonly rules: PredictedRules
  readonly tickRate: number
  /** Null for a spectator, who is not drawn ahead by a round trip. */
  readonly seat: SeatId | null
  /** These are described in `Motion`. */
  readonly track?: ((view: unknown) => Points) | undefined
  readonly snapBeyond?: number | undefined
  readonly aheadMsMax?: number | undefined
  readonly budgetMs?: number | undefined
  /** Reads a monotonic clock, to time the rules. */
  readonly stopwatchMs: () => number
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
  private readonly clock: InputClock
  private readonly timeline: Timeline
  private readonly budget: Budget
  /** The moves of the pending inputs. A renumbered input is a new entry of the ledger, and gets a new tick. */
  private inputs = new Map<Numbered, Move>()
  private view: RoomView | null = null
  private leadTicks = 0
  private drawnAtMs = -Infinity
  private correctedAtMs: ReadonlyArray<number> = []

  constructor(private readonly settings: PredictorSettings) {
    const { budgetMs = 8, rules, snapBeyond = Infinity, threw, tickRate, track } = settings
    this.clock = new InputClock({ ...rules.prediction !== true && rules.prediction, tickRate })
    this.timeline = new Timeline(rules, threw)
    this.budget = new Budget(budgetMs)
    this.picture = new Picture((state) => {
      const view = rules.view(state)
      return { view, points: track?.(view) ?? {} }
    }, snapBeyond)
  }

  /** Takes a round trip to the host. */
  measured(roundTripMs: number): void {
    if (this.settings.seat !== null) this.clock.measured(roundTripMs)
  }

  /** Takes a newer view. `acknowledged` is the number of the player's last input in it. */
  viewed({ epoch, view }: ReceivedView, acknowledged: number, nowMs: number): void {
    this.view = view
    this.clock.viewed({ clock: view.clock, epoch }, nowMs)
    this.leadTicks = this.clock.timeAt(nowMs) - view.clock
    for (const [input, { tick }] of this.inputs) {
      if (input[0] <= acknowledged && this.inputs.delete(input)) this.clock.landed(tick, view.clock)
    }
    if (!this.timeline.confirm(view)) this.correctedAtMs = [...this.recent(nowMs), nowMs]
  }

  /** Returns the ticks that the pending inputs name. Call it whenever they may have changed. */
  name(pending: ReadonlyArray<Numbered>, nowMs: number): ReadonlyArray<number> {
    const tick = this.clock.tickFor(nowMs)
    const seat = this.settings.seat!
    this.inputs = new Map(
      pending.map((input) => [input, this.inputs.get(input) ?? { tick, seat, isAction: false, value: input[1] }])
    )
    // If the clock has been set back, an input must not wait for a tick that lies far ahead now.
    return Array.from(this.inputs.values(), (move) => move.tick = Math.min(move.tick, tick))
  }

  /** What to draw now. Null if there is no state to start from, or the game cannot show the predicted one. */
  draw(nowMs: number): Drawn & { readonly prediction: PredictionMeasures } | null {
    const { budget, leadTicks, settings: { aheadMsMax = 750, stopwatchMs, threw, tickRate }, timeline, view } = this
    if (view?.state === undefined) return null
    const passedTicks = (nowMs - this.drawnAtMs) * tickRate / 1_000
    this.drawnAtMs = nowMs
    const moves = this.movesIn(view)
    timeline.revise(moves)
    const known = timeline.ticks.at(-1)!
    const aim = Math.min(this.clock.timeAt(nowMs), view.clock + leadTicks + aheadMsMax * tickRate / 1_000)
    const afforded = Math.max(view.clock, budget.limit(aim, known.isLast ? aim : known.clock, leadTicks, passedTicks))
    const beganMs = stopwatchMs()
    const computed = timeline.extend(Math.floor(afforded) + 1, moves)
    budget.spent(stopwatchMs() - beganMs, computed)
    const { ticks } = timeline
    const end = ticks.at(-1)!.clock
    const depthTicks = Math.min(end, Math.floor(afforded) + 1) - view.clock
    try {
      const drawn = this.picture.draw({ ticks, time: Math.min(end, afforded) }, passedTicks, nowMs)
      return { ...drawn, prediction: { depthTicks, correctionsPerSecond: this.recent(nowMs).length } }
    } catch (thrown) {
      threw(thrown)
      return null
    }
  }

  /** The rules never see the moves of a player who is muted or not in the match. */
  private movesIn({ match, moderation }: RoomView): ReadonlyArray<Move> {
    const { seat } = this.settings
    const plays = seat !== null && match?.players.includes(seat) !== false && moderation?.muted.includes(seat) !== true
    return plays ? [...this.inputs.values()] : []
  }

  private recent(nowMs: number): ReadonlyArray<number> {
    return this.correctedAtMs.filter((atMs) => nowMs - atMs < 1_000)
  }
}
