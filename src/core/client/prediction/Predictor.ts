/**
 * Prediction with the game's own rules. It runs them from the confirmed state up to the input clock, with the player's
 * pending moves at their ticks. The other players make no new moves, so they keep doing what the state says.
 *
 * Views only mark what they contradict. The rules run when a frame is drawn, so several views cost one re-simulation, and a
 * hidden page costs none.
 */
import type { SeatId } from "../../../protocol/Ids.ts"
import type { RoomView } from "../../../protocol/View.ts"
import { parsed } from "../../room/Actions.ts"
import type { Numbered } from "../../room/InputLedger.ts"
import type { PredictedRules } from "../../room/PredictedRules.ts"
import { type ActionQueue, empty as noActions } from "../session/ActionQueue.ts"
import { type Unconfirmed, unconfirmed } from "../session/Unconfirmed.ts"
import type { ReceivedView } from "../session/Views.ts"
import { distance, FadingErrors, mix, type Point, type Points } from "../smoothing/Smoothing.ts"
import type { Predicted } from "./Expectations.ts"
import { InputClock } from "./InputClock.ts"
import { type Move, type Tick, Timeline } from "./Timeline.ts"

/** The lag changes by at most this share of the time that passes, so that the game only seems slower or faster. */
const paceChangeMax = 0.25

/**
 * Limits the time that a frame spends in the rules. If a device cannot re-simulate the whole lead in that time, the picture
 * lags behind the input clock by the difference. The player's inputs then show later, but no frame is dropped.
 */
class Budget {
  /** The cost of a tick in the latest frames. Their median ignores a garbage collection and a cold start. */
  private costsMs: ReadonlyArray<number> = [0, 0, 0, 0, 0]
  private ticksPerFrame = Infinity
  private lagTicks = 0

  constructor(private readonly frameMsMax: number) {}

  /** Records what a frame has spent on computing ticks. */
  spent(ms: number, ticks: number): void {
    if (ticks === 0) return
    this.costsMs = [...this.costsMs.slice(1), ms / ticks]
    this.ticksPerFrame = Math.max(1, Math.floor(this.frameMsMax / [...this.costsMs].sort((a, b) => a - b)[2]!) || 1)
  }

  /**
   * The time to draw instead of `time`. `known` is the last tick that needs no computing, `leadTicks` is how far `time`
   * was ahead of the latest view when that arrived, and `passedTicks` is the time since the previous frame.
   */
  limit(time: number, known: number, leadTicks: number, passedTicks: number): number {
    const wanted = Math.max(0, leadTicks + 2 - this.ticksPerFrame)
    const change = passedTicks * paceChangeMax
    const eased = Math.min(Math.max(wanted, this.lagTicks - change), this.lagTicks + change)
    this.lagTicks = Math.max(eased, time - (known + this.ticksPerFrame - 0.001))
    return time - this.lagTicks
  }
}

/** The local player's inputs and actions that the confirmed state lacks, each with the tick at which it should count. */
class Moves {
  /** By entry of the ledger. A renumbered input is a new entry, and gets a new tick. */
  private inputs = new Map<Numbered, Move>()
  /** The inputs that have left the ledger, while prediction still starts from a view without them. */
  private landed: Array<readonly [number: number, move: Move]> = []
  private actions = new Map<number, Move>()

  constructor(private readonly seat: SeatId, private readonly rules: PredictedRules) {}

  /** Returns the ticks that the pending inputs name. New ones get `tick`. */
  name(pending: ReadonlyArray<Numbered>, tick: number): ReadonlyArray<number> {
    this.inputs = this.scheduled(this.inputs, pending.map((input) => [input, input[1]]), tick, false)
    return Array.from(this.inputs.values(), (move) => move.tick)
  }

  /** Takes the player's actions from the queue. New ones get `tick`. */
  act({ flight, waiting }: ActionQueue, tick: number): void {
    const sent = flight?.spectator === null ? flight.ids.map((id, at) => [id, flight.actions[at]] as const) : []
    const queued = waiting.flatMap(({ action, id, spectator }) => spectator === null ? [[id, action] as const] : [])
    this.actions = this.scheduled(this.actions, [...sent, ...queued], tick, true)
  }

  /** Returns the named ticks of the inputs that are acknowledged now. */
  acknowledge(upTo: number): ReadonlyArray<number> {
    const acknowledged = [...this.inputs].filter(([input]) => input[0] <= upTo && this.inputs.delete(input))
    this.landed.push(...acknowledged.map(([[number], move]) => [number, move] as const))
    return acknowledged.map(([, { tick }]) => tick)
  }

  /** Forgets the acknowledged inputs that this view includes. The latest view includes them all. */
  startFrom({ acks }: RoomView, isLatest: boolean): void {
    this.landed = isLatest ? [] : this.landed.filter(([number]) => number > (acks[this.seat]?.[0] ?? 0))
  }

  /** The rules never see the moves of a player who is muted or not in the match. */
  after({ match, moderation }: RoomView): ReadonlyArray<Move> {
    if (match?.players.includes(this.seat) === false || moderation?.muted.includes(this.seat) === true) return []
    return [...this.actions.values(), ...this.landed.map(([, move]) => move), ...this.inputs.values()]
  }

  private scheduled<Key>(
    known: ReadonlyMap<Key, Move>,
    pending: ReadonlyArray<readonly [Key, unknown]>,
    tick: number,
    isAction: boolean
  ): Map<Key, Move> {
    return new Map(pending.map(([key, value]) => {
      const move = known.get(key) ??
        { tick, seat: this.seat, isAction, value: isAction ? parsed(this.rules, value) : value }
      // If the clock has been set back, a move must not wait for a tick that lies far ahead now.
      move.tick = Math.min(move.tick, tick)
      return [key, move]
    }))
  }
}

interface Drawn {
  readonly view: unknown
  readonly points: Points
}

/** A timeline at a fractional tick, which must not lie outside it. */
interface Moment {
  readonly ticks: ReadonlyArray<Tick>
  readonly time: number
}

/**
 * Draws a timeline: the view of the tick under way, and the tracked objects on their way to it. If the timeline or its time
 * has been corrected since the previous frame, the objects glide from where they were.
 */
class Picture {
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
    const before = this.at(from).points
    const after = this.at(to).points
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
      const b = to[name]!
      const a = from[name] === undefined ? b : from[name]
      points[name] = distance(a, b) > this.snapBeyond ? b : mix(a, b, time % 1)
    }
    return { view, points }
  }

  private of(tick: Tick): Drawn {
    return this.drawn.get(tick) ?? this.drawn.set(tick, this.drawnOf(tick.state)).get(tick)!
  }
}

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
    this.moves = seat === null ? null : new Moves(seat, rules)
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
    this.unconfirmed = unconfirmed(this.unconfirmed, latest, actions())
    const certain = this.unconfirmed.base
    // A result that takes a second must not hide what the others do. Its actions then wait for their confirmation.
    const isOverdue = Math.abs(latest.view.clock - certain.view.clock) > tickRate
    const { view } = isOverdue ? latest : certain
    moves?.act(isOverdue ? noActions : actions(), Math.floor(clock.timeAt(nowMs)) + 1)
    moves?.startFrom(view, view === latest.view)
    if (view !== this.base && !this.timeline.confirm(view)) this.correctedAtMs = [...this.recent(nowMs), nowMs]
    this.base = view
    return view
  }

  private recent(nowMs: number): ReadonlyArray<number> {
    return this.correctedAtMs.filter((atMs) => nowMs - atMs < 1_000)
  }
}
