/**
 * A client's side of a room: turns views into frames to draw, and the player's controls into inputs. It is synchronous
 * and takes the time as an argument.
 */
import type { Prediction } from "../../core/client/prediction/Prediction.ts"
import type { PredictionMeasures, Predictor, Surroundings } from "../../core/client/prediction/Predictor.ts"
import * as SeatInputs from "../../core/client/session/SeatInputs.ts"
import type { ViewCodec, Viewed } from "../../core/client/session/ViewCodec.ts"
import type { ReceivedView } from "../../core/client/session/Views.ts"
import type { PredictPrivate, PrivateMotion } from "../../core/client/smoothing/PrivateMotion.ts"
import type { Points, Smoothing } from "../../core/client/smoothing/Smoothing.ts"
import * as InputLedger from "../../core/room/InputLedger.ts"
import { type ClientTools, toolsOf } from "../../games/ClientTools.ts"
import type { SeatId } from "../../protocol/Ids.ts"
import type { NumberedInput } from "../../protocol/Input.ts"
import { isShowing } from "../../protocol/RoomName.ts"
import type { InputRefused, Inputs } from "../../protocol/Session.ts"
import { hasStamp, stampOf } from "../../protocol/Stamps.ts"
import type { SharedView } from "../../protocol/View.ts"

/** The game counts as stalled after this long without a new view. */
export const waitingAfterMs = 400

/** A page that has drawn no frame for this long shows the latest view, if anything. */
const drawsWithinMs = 1_000

/** How the moving objects of a game are interpolated and predicted. */
// oxlint-disable-next-line typescript/no-explicit-any -- most games have no private view
export interface Motion<View, PrivateView = any> {
  /** Returns the positions of the moving objects, by name. Name each player's object by its seat number. It never gets a null view. */
  readonly track?: ((view: View) => Points) | undefined
  /**
   * Like `track`, for the objects in the player's private view. The game's `predictPrivate` predicts the player's own
   * objects, whose names are the seat number, or begin with it and a colon. An object with a new name is not smoothed.
   */
  readonly trackPrivate?:
    | {
      // As a method, it leaves the options of any game assignable to `ConnectOptions`.
      track(privateView: PrivateView, seat: number): Points
    }["track"]
    | undefined
  /**
   * Which objects are drawn at their predicted positions: only the local player's, or all tracked ones. In a game with
   * `prediction`, all are. A game with `rewind` refuses `everything`.
   * @default "own"
   */
  readonly predicts?: "own" | "everything" | undefined
  /** An object that moves farther than this between two views has been teleported, and is not smoothed. */
  readonly snapBeyond?: number | undefined
  /**
   * How far prediction runs ahead while no views arrive, in milliseconds.
   * @default 750
   */
  readonly aheadMsMax?: number | undefined
  /**
   * In a game with `prediction`, how long one frame may run the rules, in milliseconds. A device that needs longer predicts
   * less far ahead.
   * @default 8
   */
  readonly budgetMs?: number | undefined
}

// oxlint-disable-next-line typescript/no-explicit-any -- each game has its own view type
export interface Played extends Motion<any> {
  /** It must carry its `ClientTools`. */
  readonly game: Viewed & {
    readonly predictPrivate?: PredictPrivate
    readonly rewind?: { readonly snapBeyond?: number }
  }
}

export interface Drawn {
  readonly view: unknown
  /** Set only while it is predicted. */
  readonly privateView?: unknown
  readonly points: Points
  readonly prediction?: PredictionMeasures
}

/** A codec takes milliseconds to compile and 100 KB to keep, and a process may have thousands of clients. */
const codecs = /* @__PURE__ */ new WeakMap<Viewed, ViewCodec>()

const codecOf = (rules: Viewed): ViewCodec => {
  const codec = codecs.get(rules) ?? toolsOf(rules).viewCodec(rules)
  codecs.set(rules, codec)
  return codec.predicted?.forRoom() ?? codec
}

export class Play {
  /** The latest view, or null before the first. */
  shown: ReceivedView | null = null
  /** When the latest view arrived. */
  viewedAtMs = -Infinity
  /** Takes the place of `smoothing` and `prediction` in a game with the option `prediction`. */
  predictor: Predictor | null = null
  /** Whether the node sends no views while nothing changes. */
  idles = false

  private inputs: SeatInputs.SeatInputs | null = null
  private smoothing: Smoothing | null = null
  private prediction: Prediction<unknown> | null = null
  private privateMotion: PrivateMotion | null = null
  private readonly failures = new Set<string>()
  private scene: Played | null = null
  private rules: Played["game"] | null = null
  private hasWarned = false
  private codec: ViewCodec | null = null
  /** The next ticks, extrapolated by the rules. They are drawn, but never count as confirmed. */
  private foreseen: ReadonlyArray<SharedView> = []
  /** `stamp` is from when the input was set, until it has been sent. */
  private latestInput: { readonly input: unknown; stamp: number | null } | null = null
  /** The tick that the latest frame showed. */
  private drawn: { readonly tick: number; readonly atMs: number } | null = null
  /** What has happened to the connection since the seat was granted. */
  private link: "kept" | "switched" | "lost" = "lost"
  private pushedAtMs = -Infinity
  /** Whether the seat has gone away since it was granted. */
  private hasGoneAway = false
  /** Whether the inspector has paused the room, and whether the next view is unrelated to the last. */
  private isPaused = false
  private willJump = false

  constructor(
    private tickRate: number,
    /** Sends inputs to the node. Returns false if there is no connection. */
    private readonly send: (message: typeof Inputs.Type) => boolean,
    /** Without them, a game with `prediction` is only smoothed. */
    private readonly surroundings?: Surroundings
  ) {}

  /** The player's seat, or null while watching. */
  get seat(): SeatId | null {
    return this.inputs?.seat ?? null
  }

  get mispredicted(): number {
    return ((this.predictor?.picture ?? this.prediction)?.mispredicted ?? 0) +
      (this.privateMotion?.prediction?.mispredicted ?? 0)
  }

  /** The ledger of the player's inputs, available once a view includes their seat. */
  get ledger(): InputLedger.Ledger | null {
    return this.inputs?.ledger ?? null
  }

  private set ledger(ledger: InputLedger.Ledger) {
    if (this.inputs !== null) this.inputs = { ...this.inputs, ledger }
  }

  /** Whether views arrive only on commits, in which case silence does not mean a stall. */
  get isCommitted(): boolean {
    return this.scene?.game.ordering === "committed"
  }

  /** Whether this is a replay. */
  get isRecorded(): boolean {
    return this.seat === null && isShowing(this.shown?.view.room ?? null)
  }

  /** In a game with `rewind`, the moment that the player is looking at (`protocol/Stamps.ts`). Otherwise null. */
  stamp(nowMs: number): number | null {
    const { drawn, shown } = this
    if (this.rules?.rewind === undefined || shown === null) return null
    return stampOf(drawn !== null && nowMs - drawn.atMs < drawsWithinMs ? drawn.tick : shown.view.clock)
  }

  /** The inputs that no view has acknowledged, as the game's predictions take them. */
  private get pending(): InputLedger.Ledger["pending"] {
    const pending = this.ledger?.pending ?? []
    return this.rules?.rewind === undefined
      ? pending
      : pending.map(([number, input]) => [number, hasStamp(input) ? input.input : input])
  }

  private get snapBeyond(): number {
    return this.scene?.snapBeyond ?? this.scene?.game.rewind?.snapBeyond ?? Infinity
  }

  /** Replays and the inspector pause and seek, so their views are drawn as they are. */
  private get isExact(): boolean {
    return this.isRecorded || this.isPaused || this.willJump
  }

  /** The inspector has moved, paused or continued the room. The position has other held inputs, so this one is due again. */
  placed(isPaused: boolean): void {
    this.isPaused = isPaused
    this.willJump = true
    this.pushed = null
  }

  /** Sets the scene and returns the codec for its views. Nothing is smoothed or predicted before this call. */
  use(scene: Played, tickRate: number): ViewCodec {
    this.scene = scene
    this.tickRate = tickRate
    const codec = this.useRules(scene.game)
    this.smoothing = this.freshSmoothing()
    this.prediction = this.freshPrediction()
    return codec
  }

  /** Reads views by the game's rules instead of the scene's `game`, and returns their codec. */
  useRules(rules: Viewed): ViewCodec {
    this.rules = rules
    this.codec = codecOf(rules)
    this.restartPredictors()
    return this.codec
  }

  private get tools(): ClientTools | null {
    return this.rules && toolsOf(this.rules)
  }

  private get foreseenTicks(): number {
    return this.codec?.next == null ? 0 : this.tools?.rules?.foreseenTicks(this.tickRate) ?? 0
  }

  /** Resets everything for a different room. */
  enter(): void {
    this.shown = null
    this.drawn = null
    this.isPaused = false
    this.viewedAtMs = -Infinity
    this.unseat()
    this.smoothing = this.freshSmoothing()
  }

  /** Resends pending inputs after a reconnect, possibly to a different node. */
  reconnected(): void {
    if (this.isPaused) this.placed(false)
    this.privateMotion?.reconnected()
    if (this.ledger !== null) this.ledger = InputLedger.sendAgain(this.ledger)
  }

  /** A session begins, on a new connection unless it `hasSwitched` to another node. @internal */
  connected(hasSwitched: boolean): void {
    this.link = hasSwitched && this.link !== "lost" ? "switched" : "lost"
  }

  /** Called when the node grants a seat. */
  seated(seat: SeatId): void {
    const hasOnlyMoved = this.link === "switched" && seat === this.seat
    this.link = "kept"
    if (seat !== this.seat) {
      this.inputs = SeatInputs.of(seat)
      this.prediction = null
      this.restartPredictors()
    }
    if (this.ledger === null && this.shown !== null) this.hear(this.shown, -Infinity)
    // The app has seen no reconnect, so its input is repeated only if the views show an absence.
    if (hasOnlyMoved) return
    // The seat may have been away while the client was disconnected. Views lag behind the grant, so they can still show
    // that absence, although everything sent from now on is applied after it.
    this.hasGoneAway = false
    this.pushed = null
  }

  /**
   * While a player is away, the seat is stopped or controlled by a bot. So when it returns, the held input is due again,
   * unless it has yet to be applied.
   */
  private noteAbsence(wasAway: boolean | undefined, isAway: boolean | undefined): void {
    if (wasAway === false && isAway === true) this.hasGoneAway = true
    if (!this.hasGoneAway || isAway !== false || this.ledger === null) return
    this.hasGoneAway = false
    if (this.ledger.pending.length === 0) this.pushed = null
    else this.ledger = InputLedger.sendAgain(this.ledger)
  }

  /** Gives up the seat and keeps watching. */
  unseat(): void {
    this.inputs = null
    this.prediction = null
    this.restartPredictors()
  }

  /** Takes a new view. `seat` is the player's seat in that view, or null. `number` is the view's on the connection. */
  viewed(shown: ReceivedView, seat: SeatId | null, nowMs: number, number?: number): void {
    const { view } = shown
    if (this.shown !== null && view.clock < this.shown.view.clock) this.smoothing?.restart()
    const before = this.shown?.view
    this.shown = shown
    this.viewedAtMs = nowMs
    if (this.willJump) {
      this.willJump = false
      this.smoothing = this.freshSmoothing()
      this.prediction = this.freshPrediction()
      this.restartPredictors()
    }
    if (seat !== null && seat === this.seat) {
      this.hear(shown, nowMs)
      this.noteAbsence(before?.seats[seat]?.away, view.seats[seat]?.away)
    }
    if (this.isRecorded) return this.smoothing?.restart()
    this.privateMotion?.viewed(shown, this.pending, nowMs, this.idles)
    if (this.predictor === null) this.smooth(view, nowMs)
    else this.predictor.viewed(shown, number, this.ledger?.acknowledged[0] ?? 0, nowMs)
    this.flush(nowMs)
  }

  private smooth(view: SharedView, nowMs: number): void {
    this.foreseen = (this.codec && this.tools?.rules?.foresee(this.codec, view, this.foreseenTicks)) ?? []
    const track = this.scene?.track
    if (track !== undefined) {
      this.smoothing?.update(
        view.clock,
        track(view.game),
        nowMs,
        this.foreseen.map(({ game }) => track(game)),
        this.idles
      )
    }
  }

  /** Sets the player's current input. In a committed game, each input is a separate action. */
  want(input: unknown, nowMs: number): void {
    if (this.isCommitted) {
      if (this.ledger !== null) this.ledger = InputLedger.push(this.ledger, input)[0]
      return this.flush(nowMs)
    }
    this.latestInput = { input, stamp: this.stamp(nowMs) }
    // Send at most about one input per tick.
    if (nowMs - this.pushedAtMs >= 700 / this.tickRate) this.push(nowMs)
  }

  /** Drops an input that the node has refused. Returns false if it was already dropped. */
  refused(refusal: InputRefused, nowMs: number): boolean {
    const before = this.ledger
    const ledger = before && InputLedger.withoutRefused(before, refusal)
    if (ledger === null || ledger === before) return false
    this.ledger = ledger
    const sent = this.latestInput === this.pushed ? before!.pending.at(-1)?.[1] : this.latestInput?.input
    if (InputLedger.fingerprintOf(sent) === refusal.fingerprint) this.latestInput = null
    this.predictAgain(nowMs)
    return true
  }

  /** Sends the inputs that are due. Call it often. */
  flush(nowMs: number): void {
    if (
      this.latestInput !== null && this.latestInput !== this.pushed && nowMs - this.pushedAtMs >= 700 / this.tickRate
    ) {
      this.push(nowMs)
    }
    const { ledger, shown } = this
    if (ledger === null || shown === null) return
    const ticks = this.predictor?.name(ledger.pending, nowMs)
    const inputs = InputLedger.due(ledger, nowMs) as ReadonlyArray<NumberedInput> | null
    if (inputs !== null && this.send({ _tag: "inputs", epoch: shown.epoch, inputs, ...(ticks && { ticks }) })) {
      this.ledger = InputLedger.sent(ledger, nowMs)
    }
  }

  /** Whether `flush` may have something to send. */
  get hasPending(): boolean {
    return (this.latestInput !== null && this.latestInput !== this.pushed) || (this.ledger?.pending.length ?? 0) > 0
  }

  /** What to draw now, or null before the first view. */
  draw(nowMs: number): Drawn | null {
    if (this.shown === null) return null
    if (this.isExact || this.predictor !== null) {
      const view = this.shown.view.game
      return (this.isExact ? null : this.predictor!.draw(nowMs)) ??
        { view, points: { ...this.scene?.track?.(view), ...this.privateMotion?.confirmed } }
    }
    const others = this.smoothing?.sample(nowMs) ?? {}
    // Allow a view to be half a tick late before falling back on the extrapolated one.
    const ticks = Math.floor((nowMs - this.viewedAtMs) * this.tickRate / 1_000 - 0.5)
    const { clock, game } = this.foreseen[Math.min(ticks, this.foreseen.length) - 1] ?? this.shown.view
    this.prediction?.assume(game, clock)
    const own = this.prediction?.sample(nowMs) ?? null
    const points = Object.assign(others, own?.points)
    const drawn = { view: own === null ? game : own.view, points, ...this.privateMotion?.draw(points, nowMs) }
    this.drawn = { tick: this.smoothing?.clock ?? this.privateMotion?.clock ?? clock, atMs: nowMs }
    return drawn
  }

  private pushed: { readonly input: unknown } | null = null

  private push(nowMs: number): void {
    const { ledger, latestInput } = this
    if (ledger === null || latestInput === null) return
    this.pushed = latestInput
    this.pushedAtMs = nowMs
    const { input } = latestInput
    const stamp = hasStamp(input) ? null : latestInput.stamp ?? this.stamp(nowMs)
    latestInput.stamp = null
    const [pushed, number] = InputLedger.push(ledger, stamp === null ? input : { "~at": stamp, input })
    this.ledger = pushed
    if (number !== null) {
      this.prediction?.want(number, input, nowMs)
      this.privateMotion?.prediction?.want(number, input, nowMs)
    }
    this.flush(nowMs)
  }

  private hear(shown: ReceivedView, nowMs: number): void {
    if (this.inputs === null) return
    const [inputs, hearing] = SeatInputs.viewed(this.inputs, shown)
    this.inputs = inputs
    if (inputs.ledger === null || hearing === "none") return
    if (hearing === "adopted") {
      this.prediction = this.freshPrediction()
      this.pushed = null
    } else if (hearing !== "ok") this.predictAgain(nowMs)
    const { game, clock } = shown.view
    if (nowMs > -Infinity) this.prediction?.push(game, clock, inputs.ledger.acknowledged[0], nowMs)
  }

  private predictAgain(nowMs: number): void {
    const { pending } = this
    this.prediction?.restartWith(pending, nowMs)
    this.privateMotion?.prediction?.restartWith(pending, nowMs)
  }

  private freshSmoothing(): Smoothing | null {
    const smoothing = this.tools?.smoothing ?? null
    return smoothing &&
      new smoothing.Smoothing({ tickRate: this.tickRate, snapBeyond: this.snapBeyond })
  }

  private restartPredictors(): void {
    const { rules, scene, seat, shown, surroundings, threw, tickRate } = this
    const smoothing = this.tools?.smoothing ?? null
    this.predictor = rules !== null && surroundings !== undefined
      ? this.tools?.rules?.predictorOf(rules, { ...scene, ...surroundings, seat, threw, tickRate }) ?? null
      : null
    this.privateMotion = seat === null || scene?.trackPrivate === undefined ?
      null :
      smoothing && new smoothing.PrivateMotion({
        ...scene,
        snapBeyond: this.snapBeyond,
        seat,
        tickRate,
        track: scene.trackPrivate,
        predict: scene.game.predictPrivate ?? rules?.predictPrivate,
        unsentTicks: this.foreseenTicks,
        failed: this.failed
      })
    if (shown === null) return
    this.predictor?.viewed(shown, undefined, 0, this.viewedAtMs)
    this.privateMotion?.viewed(shown, this.pending, this.viewedAtMs, this.idles)
  }

  /** The mistake recurs with every view, so it is reported only once. */
  private readonly failed = (name: string, thrown: unknown): void => {
    if (!this.failures.has(name)) console.error(`hostless: ${name} failed.`, thrown)
    this.failures.add(name)
  }

  /** The host may never reach that state, so it is no error of the room. It would recur in every frame. */
  private readonly threw = (thrown: unknown): void => {
    if (!this.hasWarned) {
      console.warn("hostless: the game threw in a predicted tick, so prediction stops there.", thrown)
    }
    this.hasWarned = true
  }

  private freshPrediction(): Prediction<unknown> | null {
    const { scene, seat } = this
    const predict = scene?.game.predict
    const track = scene?.track
    if (seat === null || predict === undefined || track === undefined || this.ledger === null) return null
    const smoothing = this.tools?.smoothing ?? null
    return smoothing && new smoothing.Prediction<unknown>({
      tickRate: this.tickRate,
      seat,
      predict: (view, inputs) => predict(view, seat, inputs as ReadonlyArray<never>),
      points: (view) => {
        const all = track(view)
        const own = all[seat]
        if (own === undefined) return {}
        return scene?.predicts === "everything" ? all : { [seat]: own }
      },
      snapBeyond: this.snapBeyond,
      aheadMsMax: scene?.aheadMsMax,
      unsentTicks: this.foreseenTicks
    })
  }
}
