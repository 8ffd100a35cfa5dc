/**
 * The driver of a client's session. It connects the pure session to a connection and to timers, and handles inputs,
 * actions, readiness and pings.
 */
import type { Schema } from "effect"
import * as Acts from "../../core/client/session/Acts.ts"
import { BotRequests } from "../../core/client/session/BotRequests.ts"
import type { NodeLink } from "../../core/client/session/NodeLink.ts"
import { mayRest, pingEveryMs, Pings, type Resting } from "../../core/client/session/Pings.ts"
import type * as Positions from "../../core/client/session/Positions.ts"
import * as Session from "../../core/client/session/State.ts"
import { step } from "../../core/client/session/Step.ts"
import { confirm, renewing, type TokenStore } from "../../core/client/session/TokenChain.ts"
import { checkBy, type ProblemOf } from "../../core/data/NormalForm.ts"
import { toolsOf } from "../../games/ClientTools.ts"
import type { Batch } from "../../protocol/Action.ts"
import { guardOf } from "../../protocol/described/Description.ts"
import { roomView } from "../../protocol/ForClients.inlined.ts"
import type { RoomId, SeatToken } from "../../protocol/Ids.ts"
import type { BotLevel, Cluster, Ping } from "../../protocol/Session.ts"
import { type Clock, repeat } from "../webrtc/Clock.ts"
import { ClientError } from "./ClientError.ts"
import { Connection, type ConnectionEvents } from "./Connection.ts"
import { DoubleClicks } from "./DoubleClicks.ts"
import { Play, type Played } from "./Play.ts"
import { SignIn, type SignInEvents, type Token } from "./SignIn.ts"
import { randomToken } from "./TabStore.ts"
import type { Endpoint } from "./Transport.ts"

/** The longest silence during a match, which freezes if the node hears nothing from a player for `freezeAfterMs`. */
const heardEveryMs = 90
/** Below this tick rate, views are too rare to prompt the keepalives. */
const promptingTickRate = 4
const pingsKept = 5
/** Inputs and actions are resent on a timer, because a hidden page draws no frames. */
const flushEveryMs = 100

const isView = guardOf(roomView)

/** The schemas against which inputs and actions are checked before they are sent. */
export interface Schemas {
  readonly Input?: Schema.Schema.AnyNoContext | undefined
  readonly Action?: Schema.Schema.AnyNoContext | undefined
  readonly actionBytesMax?: number | undefined
}

export interface ClientEvents extends Pick<ConnectionEvents, "link" | "progress" | "seek">, Omit<SignInEvents, "send"> {
  /** Called after the client itself has handled the output. */
  readonly output: (output: Exclude<Session.Output, { readonly _tag: "send" }>) => void
  /** The node has refused an input or a bot. */
  readonly error: (error: ClientError) => void
}

export class Client {
  readonly connection: Connection
  readonly play: Play
  readonly signIn: SignIn
  session: Session.State
  /** The latest cluster report, with the host of this client's room. */
  cluster: Cluster | null = null
  /** The lowest recent round-trip time. Higher ones mostly measure how busy this client was. */
  pingMs: number | null = null

  /** What an earlier session was ready for. It applies to the next room that is entered. @internal */
  wasReady: Pick<Acts.Acts, "options" | "revision" | "round"> | null = null

  private renewsTokens = true
  private schemas: Schemas = {}
  /** A scene without schemas may send fields that the game does not name. The rules tell which ones to drop. */
  private rules: Schemas = {}
  private acts = Acts.initial
  private readonly bots = new BotRequests()
  private pings: ReadonlyArray<number> = []
  private readonly pinging = new Pings()
  private stopPings = (): void => {}
  /** Null while nothing has to be resent quickly. */
  private stopFlushes: (() => void) | null = null
  private isRunning = false
  /** Until when the node was idle; infinity while it is. */
  private restedUntilMs = -Infinity
  private readonly actions = new Map<number, (error: ClientError | null) => void>()
  private lastAction = 0
  private readonly doubleClicks = new DoubleClicks(() => this.clock.nowMs())
  private readonly outputs: Array<Session.Output> = []
  private isHandling = false
  /** The subscription in which the node last granted the seat. */
  private seatedIn: number | null = null

  constructor(
    private readonly events: ClientEvents,
    private readonly tokens: TokenStore,
    readonly clock: Clock,
    token: Token = null,
    versionOf?: Session.Options["versionOf"],
    { roomList, sender = randomToken(), skipsEmptyTicks }: Partial<
      Pick<Session.Options, "roomList" | "sender" | "skipsEmptyTicks">
    > = {}
  ) {
    this.session = Session.initial({
      versionOf,
      isView,
      foresees: true,
      roomList,
      sender,
      skipsEmptyTicks
    })
    this.connection = new Connection({
      link: events.link,
      seek: events.seek,
      progress: events.progress,
      connected: () => {
        this.play.connected(this.connection.hasSwitched)
        this.put({ _tag: "connected" })
      },
      message: (message) => this.put({ _tag: "received", message })
    }, clock)
    this.connection.isResting = () => this.offeredRest !== null
    this.signIn = new SignIn(token, clock, { ...events, send: this.connection.send })
    this.play = new Play(
      60,
      (inputs) => this.connection.send(this.pinging.withInputs(inputs, this.clock.nowMs())),
      { stopwatchMs: () => clock.nowMs(), actions: () => this.session.actions }
    )
  }

  get link(): NodeLink {
    return this.connection.link
  }

  /** Whether the player wants the next match to begin. */
  get isReady(): boolean {
    return this.acts.wants
  }

  /** Whether the player has said that they are not ready. It outlasts a move to another room. @internal */
  get hasDeclined(): boolean {
    return this.acts.hasDeclined
  }

  /** Whether the player has not seen the countdown of the match that the queue has made. @internal */
  get mayCancel(): boolean {
    const view = this.play.shown?.view
    // A stand-in cannot know what its player has seen, and leaves that to the node's limit.
    const isUnsure = !this.renewsTokens && view?.match?.stage === "countdown"
    return view !== undefined && Acts.mayCancel(isUnsure ? { ...this.acts, isCancelling: true } : this.acts, view)
  }

  /** Whether the node would pass a `leave` on to the room's host. @internal */
  get canLeave(): boolean {
    return this.isSeated && this.signIn.failures === 0 && this.cluster?.host !== null
  }

  start(endpoint: Endpoint, openMs?: number): void {
    void this.connection.run(endpoint, openMs)
    this.isRunning = true
    this.stopPings = repeat(this.clock, pingEveryMs, () => {
      // The pings of a whole queue would leave its node no time for joins.
      if (this.connection.queue !== null) return
      const { offeredRest } = this
      const nowMs = this.clock.nowMs()
      // Not every message has an answer, and the connection would take that for a failure.
      if (this.connection.isUnanswered) this.pinging.endRest()
      this.ping(offeredRest ? this.pinging.rest(nowMs, offeredRest, pingEveryMs) : this.pinging.periodic(nowMs))
      if (this.stopFlushes === null) this.flush()
    })
    this.planFlushes()
  }

  close(): void {
    this.doubleClicks.stop()
    this.isRunning = false
    this.rest(false)
    this.stopPings()
    this.planFlushes()
    this.signIn.reset(false)
    this.connection.close()
    this.put({ _tag: "close" })
  }

  /** Forgets the room and its pending actions, because the node now runs another match. */
  reset(): void {
    this.put({ _tag: "close" })
    const { codec, counters, gameVersion, node, options } = this.session
    // Actions are numbered afresh, and a match that the tab returns to would take them for repetitions.
    this.session = { ...Session.initial({ ...options, sender: randomToken() }), codec, counters, gameVersion, node }
    this.cluster = null
    this.acts = Acts.initial
    this.play.enter()
  }

  /** Enables packed views, prediction and the checks of inputs and actions. */
  use(played: Played & { readonly game: Schemas }, tickRate: number): void {
    this.schemas = played.game
    this.put({ _tag: "reads", codec: this.play.use(played, tickRate) })
    this.measure()
  }

  /** Checks inputs and actions by this game's schemas from now on, in the place of their descriptions. */
  useSchemas(game: Schemas): void {
    this.schemas = game
  }

  /** Reads views by the game's rules, for a scene that does not include them. */
  useRules(rules: Played["game"]): void {
    this.rules = rules as Schemas
    this.put({ _tag: "reads", codec: this.play.useRules(rules) })
    this.measure()
  }

  /** Shows a room, and plays in it unless `player` is null. `played` is how far the player got there earlier. */
  enter(room: RoomId, player: Session.Player | null, spectatorName: string, played?: Positions.Played): void {
    if (room !== this.session.room) {
      this.play.enter()
      const { hasDeclined } = this.acts
      this.acts = { ...Acts.initial, ...this.wasReady, hasDeclined, wants: this.wasReady !== null }
      this.wasReady = null
    } else if (player === null) this.play.unseat()
    this.put({ _tag: "enter", room, player, spectatorName, played })
  }

  /** Gives up the seat and keeps watching. */
  leave(isCancel = this.mayCancel): void {
    this.play.unseat()
    this.put({ _tag: "leave", ...isCancel && { isCancel } })
  }

  /** @throws ClientError if the input does not match the game's schema or exceeds a limit. */
  setInput(input: unknown): void {
    const { Input } = this.schemas
    const { rules } = this
    const known = Input === undefined && rules.Input !== undefined
      ? toolsOf(rules).rules?.stripped(rules.Input, input) ?? input
      : input
    const checked = checkBy("input", known, this.problemsBy(Input))
    if (typeof checked === "string") throw new ClientError("invalid", checked)
    this.play.want(checked.value, this.clock.nowMs())
    this.planFlushes()
  }

  /** Resolves once the action has been applied. */
  send(move: unknown): Promise<void> {
    const at = this.play.stamp(this.clock.nowMs())
    const action = at === null ? move : { at, ...move as object }
    const result = this.nextResult()
    const bytesMax = this.schemas.actionBytesMax ?? this.rules.actionBytesMax
    const checks = { problemOf: this.problemsBy(this.schemas.Action), bytesMax }
    const seen = this.doubleClicks.seenBy(move, this.session.views.shown?.view.seq)
    this.put({ _tag: "action", id: this.lastAction, action, checks, ...seen !== undefined && { seen } })
    return result
  }

  private problemsBy(schema: Schemas["Input"]): ProblemOf | undefined {
    return schema && toolsOf(this.schemas).problemsBy(schema)
  }

  /** The result of the next action, whose id is then `lastAction`. */
  private nextResult(): Promise<void> {
    return new Promise((resolve, reject) => {
      this.actions.set(++this.lastAction, (error) => error === null ? resolve() : reject(error))
    })
  }

  /**
   * Makes this the client of a player in another process, which may have used other nodes through other stand-ins. It keeps
   * only its first token and its `sender`. Call it before `start`.
   * @internal
   */
  standIn(sender: SeatToken, gameVersion: number | undefined): void {
    this.renewsTokens = false
    this.session = Session.initial({ ...this.session.options, sender, versionOf: () => gameVersion })
  }

  /** For a stand-in: sends a batch that its player has numbered, perhaps not for the first time. @internal */
  sendBatch(batch: Batch): ReadonlyArray<Promise<void>> {
    const { actions, seat, spectatorName } = this.session
    const ids = batch.actions.map((_, at) => this.lastAction + 1 + at)
    const results = ids.map(() => this.nextResult())
    const spectator = seat === null ? spectatorName : null
    const flight = { ...batch, ids, spectator, dueAtMs: -Infinity, result: null, isCarriedOver: true } as const
    this.session = { ...this.session, actions: { ...actions, number: batch.number, flight } }
    this.put({ _tag: "wake" })
    return results
  }

  setReady(isReady: boolean): void {
    const isCancelling = !isReady && this.mayCancel
    this.acts = { ...Acts.want(this.acts, isReady), ...isCancelling && { isCancelling } }
    this.attendMatch()
    this.planFlushes()
  }

  /** Only a tab's node recognises a repeated request. @internal */
  addBot(level: BotLevel, isInTab: boolean): void {
    const { seat } = this.session
    if (!isInTab || seat === null) return void this.connection.send({ _tag: "add-bot", level })
    this.bots.add({ _tag: "add-bot", level, token: randomToken() }, seat.token)
    this.requestBots()
  }

  /** How long the game has appeared to be stalled, judging by the last view. */
  silentMs(nowMs: number): number {
    const isHosted = this.link.standing._tag === "open" && this.cluster?.host != null
    const mayRest = this.play.isCommitted || this.session.node?.idles === true || this.isResting
    const sinceMs = Math.max(this.play.viewedAtMs, this.isResting ? -Infinity : this.restedUntilMs)
    return this.play.isRecorded || (mayRest && isHosted) ? 0 : nowMs - sinceMs
  }

  private get isSeated(): boolean {
    const { isWelcome, seat, subscription } = this.session
    return isWelcome && seat !== null && this.seatedIn === subscription
  }

  private get isResting(): boolean {
    return this.restedUntilMs === Infinity
  }

  /** The rest that the client may take now, or null. */
  private get offeredRest(): Resting | null {
    const { isWelcome, node } = this.session
    return isWelcome && node?.resting && mayRest(node.resting, this.play.shown?.view.match) ? node.resting : null
  }

  /** Whether the client waits for the node to confirm something. */
  private get hasPending(): boolean {
    const { seat, shown } = this.play
    return this.play.hasPending || Session.wakeAtMs(this.session) !== null ||
      (shown !== null && seat !== null && Acts.due(this.acts, shown.view, seat, Infinity)[1] !== null)
  }

  private rest(isResting: boolean): void {
    if (isResting === this.isResting) return
    this.restedUntilMs = isResting ? Infinity : this.clock.nowMs()
    this.planFlushes()
  }

  /** Any request wakes an idle node, so nothing needs to be resent quickly while it rests. */
  private planFlushes(): void {
    const isNeeded = this.isRunning && !this.isResting && (this.offeredRest === null || this.hasPending)
    if (isNeeded) this.stopFlushes ??= repeat(this.clock, flushEveryMs, () => this.flush())
    else {
      this.stopFlushes?.()
      this.stopFlushes = null
    }
  }

  /** Listeners may call back into the client, so outputs are queued to keep them in order. */
  private put(input: Session.Input): void {
    const { outputs, state } = step(this.session, input, this.clock.nowMs())
    this.session = state
    this.outputs.push(...outputs)
    if (this.isHandling) return
    this.isHandling = true
    try {
      for (let next = this.outputs.shift(); next !== undefined; next = this.outputs.shift()) this.handle(next)
    } finally {
      this.isHandling = false
      this.planFlushes()
    }
  }

  private handle(output: Session.Output): void {
    switch (output._tag) {
      case "send":
        if (!this.renewsTokens) return this.signIn.send(output.message)
        return this.signIn.send(renewing(this.tokens, output.message, this.session.node, randomToken))
      case "action-settled":
        this.actions.get(output.id)?.(output.error && new ClientError(output.error.reason, output.error.detail))
        this.actions.delete(output.id)
        break
      case "welcomed":
        this.rest(false)
        this.pings = []
        this.pinging.endRest()
        this.play.reconnected()
        this.signIn.reset(output.node.accounts === true, output.node.guests)
        this.events.output(output)
        return this.signIn.enter(this.session.room)
      case "viewed":
        this.play.idles = this.session.node?.idles === true || this.restedUntilMs > this.play.viewedAtMs
        this.play.viewed(
          output.shown,
          Session.seatIn(this.session, output.shown.view),
          this.clock.nowMs(),
          this.session.views.base?.number
        )
        this.attendMatch()
        break
      case "seated":
        this.seatedIn = this.session.subscription
        confirm(this.tokens)
        this.play.seated(output.seat)
        this.requestBots()
        this.measure()
        break
      case "refused":
        if (/^(?:ended|closed|expired)$/.test(output.reason)) this.play.enter()
        else if (output.reason !== "outdated") this.play.unseat()
        break
      case "diverged":
        return console.warn(`hostless: ${output.detail}`)
      case "passed":
        this.passed(output.message)
    }
    this.events.output(output)
  }

  private passed(message: Session.Passed): void {
    const nowMs = this.clock.nowMs()
    if (message._tag === "cluster") this.cluster = message
    else if (message._tag === "signed-in" || message._tag === "signed-out") this.signIn.answered(message)
    else if (message._tag === "bot-refused") this.events.error(new ClientError("busy", message.detail))
    else if (message._tag === "queued") {
      this.connection.queue = message.place === 0 ? null : { place: message.place, waitMs: message.waitMs }
    } else if (message._tag === "prompt") {
      this.rest(message.rests === true)
      this.attendMatch(true)
    } else if (message._tag === "pong") {
      this.bots.confirm(this.session.subscription, message.at)
      this.pings = [...this.pings, Math.max(0, nowMs - message.at - (message.heldMs ?? 0))].slice(-pingsKept)
      this.pingMs = Math.min(...this.pings)
      this.play.predictor?.measured(this.pings.at(-1)! + (this.cluster?.host?.rttMs ?? 0))
    } else if (message._tag === "input-refused" && this.play.refused(message, nowMs)) {
      this.events.error(new ClientError("invalid", message.detail))
    }
  }

  private requestBots(): void {
    if (!this.isSeated) return
    const { seat, subscription } = this.session
    const nowMs = this.clock.nowMs()
    const due = this.bots.due(seat!.token, subscription, nowMs)
    for (const request of due) this.connection.send(request)
    if (due.length > 0) this.ping({ _tag: "ping", at: nowMs, answer: "later" })
  }

  private ping(ping: typeof Ping.Type | null): void {
    if (ping !== null) this.connection.send(ping)
  }

  /** Prediction needs the round trip before the player's first input, and cannot wait for the periodic ping. */
  private measure(): void {
    if (this.play.predictor !== null && this.play.seat !== null) this.ping({ _tag: "ping", at: this.clock.nowMs() })
  }

  private flush(): void {
    const nowMs = this.clock.nowMs()
    if (this.connection.queue !== null) return
    this.play.flush(nowMs)
    const { isWelcome, node } = this.session
    if (
      isWelcome &&
      (node!.idles || nowMs - this.play.viewedAtMs > 1_000 / promptingTickRate || node!.tickRate < promptingTickRate)
    ) this.attendMatch()
    if ((Session.wakeAtMs(this.session) ?? Infinity) <= nowMs) this.put({ _tag: "wake" })
    else this.planFlushes()
  }

  /** Runs on each view or prompt rather than on a timer, because browsers throttle timers in hidden tabs. */
  private attendMatch(isPrompted = false): void {
    const { seat, shown } = this.play
    if (shown?.view.match == null) return
    this.acts = Acts.viewed(this.acts, shown.view, seat)
    if (seat === null) return
    const nowMs = this.clock.nowMs()
    const silentMsMax = heardEveryMs + (this.session.node?.isQuiet ? pingEveryMs : 0)
    const { offeredRest } = this
    if (isPrompted || offeredRest === null) this.pinging.endRest()
    if (offeredRest !== null) this.ping(this.pinging.rest(nowMs, offeredRest, 0))
    else if (isPrompted || !this.isResting) this.ping(this.pinging.keepAlive(nowMs, silentMsMax))
    const [acts, due] = Acts.due(this.acts, shown.view, seat, nowMs)
    this.acts = acts
    if (due !== null) this.connection.send(due === "cancel" ? { _tag: due } : { _tag: "act", ...due })
  }
}
