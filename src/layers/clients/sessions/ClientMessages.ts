/**
 * Handles messages from clients: applies the rate limit, validates each message and dispatches it. Inputs and actions
 * enter the node here, and go to the host through the client's seat (`clients/SeatsHeld`).
 */
import { Effect } from "effect"
import type { Watcher } from "../../../core/client/session/RoomFeed.ts"
import { loggable } from "../../../core/data/text/Thrown.ts"
import { MoveAllowance } from "../../../core/host/MoveAllowance.ts"
import * as Boundary from "../../../core/host/sequencer/Boundary.ts"
import { markChecked, notBeforeSeen, type Timed } from "../../../core/host/sequencer/Inputs.ts"
import { LogLimiter } from "../../../core/network/admission/LogLimiter.ts"
import * as Actions from "../../../core/room/Actions.ts"
import { playerOptionsProblem } from "../../../core/room/context/PlayerOptions.ts"
import { explained, optionsProblem } from "../../../core/room/Explanations.ts"
import { fingerprintOf } from "../../../core/room/InputLedger.ts"
import { graceMsOf } from "../../../core/room/queue/Cancellations.ts"
import { tokenOfAccount } from "../../../core/room/SeatTokens.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { Result } from "../../../protocol/Action.ts"
import { protocolVersion } from "../../../protocol/Discovery.ts"
import { decodeBody, FrameError } from "../../../protocol/Frame.ts"
import type { RoomId, TokenHash } from "../../../protocol/Ids.ts"
import type { NumberedInput } from "../../../protocol/Input.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { isShowing } from "../../../protocol/RoomName.ts"
import { schemaProblem, withoutValue } from "../../../protocol/SchemaProblem.ts"
import { ClientMessage, type Inputs, type NodeMessage, type Ping, type SendActions } from "../../../protocol/Session.ts"
import { AnyJoin } from "../../../protocol/SessionRequests.ts"
import { SeatError } from "../../../services/clients/GameClient.ts"
import { Rejections } from "../../../services/clients/Rejections.ts"
import { type Served, ServedClient } from "../../../services/clients/ServedClient.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import { queued } from "../../network/queues/HandleEach.ts"
import { senderOf } from "../LocalActions.ts"
import type { AddressQuotas } from "./AddressQuotas.ts"
import * as ClientSeats from "./ClientSeats.ts"
import { type ClientSession, encode, idsOf, invalidMessagesMax, refuse } from "./ClientSession.ts"
import type { Gate } from "./Gate.ts"
import type { GatewayMetrics } from "./GatewayMetrics.ts"
import * as PageBots from "./PageBots.ts"
import type * as RoomFeeds from "./RoomFeeds.ts"
import type * as TabBots from "./TabBots.ts"

const areConsecutive = (inputs: ReadonlyArray<NumberedInput>): boolean =>
  inputs.every(([number], index) => number === inputs[0]![0] + index && number > 0)

/** The inputs before the first invalid one, in normal form, and the message that refuses that one. */
const validateInputs = ({ game, logFault }: InputDependencies, inputs: ReadonlyArray<NumberedInput>) => {
  const valid: Array<NumberedInput> = []
  for (const [number, input] of inputs) {
    const checked = Boundary.unchangedInput(game.Input, input, logFault)
    if (typeof checked === "string") {
      const refusal = encode({ _tag: "input-refused", number, fingerprint: fingerprintOf(input), detail: checked })
      return { valid, refusal }
    }
    valid.push([number, checked.value])
  }
  return { valid, refusal: null }
}

/** The ticks to forward. Only a game with `prediction` uses them. */
const ticksFor = (game: Timed, { feed, roundTripMs }: ClientSession, ticks: ReadonlyArray<number> | undefined) =>
  game.prediction ? ticks?.map(notBeforeSeen(game, feed?.newest?.view.clock ?? 0, roundTripMs)) : undefined

/** A client that has been sent no view yet may have had the countdown on its last connection. */
const graceMsFor = ({ roundTripMs, views }: ClientSession): number => graceMsOf(views.sentRound !== 0, roundTripMs)

interface InputDependencies {
  readonly game: AnyGame
  readonly submit: Effect.Effect.Success<ReturnType<typeof queued>>
  readonly countRejection: () => void
  /** Receives what a filter of the `Input` schema has thrown. */
  readonly logFault: (problem: string) => void
}

/** Validates a client's inputs and forwards them to its seat. Returns false if the message breaks the protocol. */
const forwardInputs = (
  deps: InputDependencies,
  session: ClientSession,
  { epoch, inputs, ticks }: typeof Inputs.Type
): boolean => {
  const { countRejection, game, submit } = deps
  const { feed, seating } = session
  if (seating === null) return true
  // These inputs were numbered in an older epoch, possibly in another lineage. The client resends them once it sees
  // the new epoch.
  if (feed !== null && feed.newest !== null && epoch < feed.newest.epoch) return true
  if (!areConsecutive(inputs) || (ticks ?? inputs).length !== inputs.length) return false
  const { refusal, valid } = validateInputs(deps, inputs)
  // A mistake in the game's own client causes this, so the client learns the field and stays connected.
  if (refusal !== null) {
    countRejection()
    session.send(refusal)
  }
  if (valid.length === 0) return true
  if (!seating.audit.sent(valid)) return false
  markChecked(valid, game.Input)
  const named = ticksFor(game, session, ticks?.slice(0, valid.length))
  // An input must not overtake the same client's earlier requests.
  if (!submit.isIdle() || !seating.held.inputNow(valid, named)) submit(seating.held.input(valid, named))
  return true
}

/** Forwards one client's actions to the host, and returns their results once the room shows them. */
class ClientActions implements Watcher {
  /** The client's latest batch. */
  private batch: SendActions | null = null
  isAnswered = true
  private allowance: MoveAllowance | null = null
  /** The moves of that batch that exceed the rate limit. A repeat costs nothing. */
  private limited: ReadonlyArray<number> = []

  constructor(
    private readonly session: ClientSession,
    private readonly game: AnyGame,
    private readonly gameClient: Served,
    private readonly submit: (request: Effect.Effect<void>) => void
  ) {}

  get senderHash(): TokenHash | null {
    return this.batch && senderOf(this.batch)
  }

  /**
   * Returns false for a batch that no correct client sends. A connection has only one sender, so that it cannot push
   * other senders' receipts out of the room.
   */
  receive(sent: SendActions, nowMs: number): boolean {
    if (sent.sender !== (this.batch ?? sent).sender) return false
    const checked = Boundary.actions(sent.actions, this.game.actionBytesMax)
    // Actions without a normal form cannot be digested, and their refusal needs only their number.
    const batch = { ...sent, actions: typeof checked === "string" ? sent.actions.map(() => null) : checked.value }
    const { gameClient, game, session } = this
    const { room } = batch
    const spectator = batch.spectator && Boundary.playerName(session.access?.name ?? batch.spectator)
    if (room !== session.room || (spectator !== null && session.awaitsAdmission)) return true
    this.allowance ??= new MoveAllowance(game, nowMs)
    if (batch.number !== this.batch?.number || batch.since !== this.batch.since) {
      this.limited = this.allowance.charge(batch.actions, nowMs)
    }
    this.batch = batch
    this.isAnswered = false
    session.feed?.eager.add(session)
    const refusal = isShowing(room)
      ? "This room does not accept actions."
      : typeof checked === "string"
      ? checked
      : Actions.refusalOf(game, spectator !== null)
    if (refusal === null) this.viewed()
    else this.answer(Actions.refusing(batch, refusal))
    // A batch that was applied before the removal has its true result by now.
    if (!this.isAnswered && spectator !== null && this.isRemoved(room)) {
      this.answer(Actions.refusing(batch, new SeatError({ reason: "removed" }).detail))
    }
    if (this.isAnswered) return typeof checked !== "string"
    // A player who is not seated here yet repeats the batch later.
    const { actions, number, seen, sender, since } = batch
    const { limited } = this
    // The client's own message may have any other fields.
    const relayed = { actions, number, sender, since, ...seen && { seen }, ...limited.length > 0 && { limited } }
    const request = spectator === null
      ? session.seating?.held.relay(relayed)
      : gameClient.relay(room, spectator, { ...relayed, ...session.access && { account: session.access.account } })
    if (request !== undefined) this.submit(request)
    return true
  }

  viewed(): void {
    const result = this.isAnswered ? null : this.result()
    if (result !== null) this.answer(result)
  }

  /** The result of the latest batch as of the newest view, or null if it has not been applied. */
  result(): Result | null {
    const { batch, gameClient, session } = this
    const shown = session.feed?.newest
    if (batch?.room !== session.room || shown == null) return null
    const result = gameClient.resultIn(shown, batch)
    return result && explained(this.game, batch.actions, result)
  }

  private isRemoved(room: RoomId): boolean {
    return idsOf(this.session.access).some((id) => this.gameClient.isRemoved(room, tokenOfAccount({ id })))
  }

  private answer(result: Result): void {
    this.isAnswered = true
    this.session.answer(encode({ _tag: "action-result", ...result }))
  }
}

/** How long to keep trying to open a room. */
const openWithinMs = 5_000

/** The capacity of the input queue. Excess messages are dropped, and clients resend them. */
const inputsWaitingMax = 8_192

/**
 * Each message's cost against the rate limit (1 if not listed). Messages that make work for the whole cluster cost
 * more.
 */
const costs: ReadonlyMap<string, number> = new Map(Object.entries({
  join: 24,
  find: 24,
  "sign-in": 24,
  leave: 24,
  open: 24,
  "add-bot": 24,
  restart: 24,
  "list-rooms": 24,
  resync: 8,
  act: 8,
  cancel: 8,
  actions: 2
}))

const decode = bodyReader(ClientMessage)
const decodeAnyJoin = bodyReader(AnyJoin)

const problemOf = (body: Uint8Array): string => {
  try {
    return withoutValue(schemaProblem(ClientMessage, decodeBody(body)) ?? "malformed body")
  } catch (error) {
    return error instanceof FrameError ? error.message : "malformed body"
  }
}

const answerPing = (session: ClientSession, { answer, at, holds }: typeof Ping.Type): void => {
  if (holds !== undefined) session.views.confirm(holds)
  if (answer === undefined) session.answer(encode({ _tag: "pong", at }))
  else if (answer === "later") session.pongLater(at)
}

/** The answer to a message that this node cannot use. A `join` of another protocol version need not match the schema. */
const rejectionOf = (body: Uint8Array): NodeMessage => {
  const join = decodeAnyJoin(body)
  if (join === null || join.version === protocolVersion) return { _tag: "invalid", detail: problemOf(body) }
  const detail =
    `This client uses protocol version ${join.version}, but the node uses version ${protocolVersion}. Reload or update it.`
  return { _tag: "refused", subscription: join.subscription, reason: "version", detail }
}

const faultLogger = (now: () => number, run: (effect: Effect.Effect<void>) => void): (problem: string) => void => {
  const limiter = new LogLimiter()
  return (problem) => {
    const admitted = limiter.admit(problem, now())
    if (admitted === null) return
    run(Effect.annotateLogs(Effect.logError("the Input schema threw"), { reason: loggable(problem), ...admitted }))
  }
}

export const make = Effect.fnUntraced(function*(
  feeds: Effect.Effect.Success<ReturnType<typeof RoomFeeds.make>>,
  seats: Effect.Effect.Success<ReturnType<typeof ClientSeats.make>>,
  pageBots: Effect.Effect.Success<ReturnType<typeof TabBots.make>>,
  quotas: AddressQuotas,
  gate: Gate,
  metrics: GatewayMetrics,
  rest: (session: ClientSession) => void,
  now: () => number
) {
  const gameClient = yield* ServedClient
  const game = yield* CurrentGame
  const rejections = yield* Rejections
  const run = yield* runner("client messages")
  const submit = yield* queued("client inputs", inputsWaitingMax)

  const countRejection = (): void => {
    rejections.add()
    metrics.rejected(1)
  }
  const forInputs = { game, submit, countRejection, logFault: faultLogger(now, run) }
  const reject = (session: ClientSession): void => {
    countRejection()
    if (++session.invalidMessages >= invalidMessagesMax) {
      run(Effect.logDebug("disconnecting a client that sends invalid messages"))
      session.end("invalid")
    }
  }

  /** Why a session's last `open` was invalid. Its `join` is refused, or else the room would get the default options. */
  const refusedOpenings = new WeakMap<ClientSession, { readonly room: RoomId; readonly problem: string }>()

  const join = (session: ClientSession, join: ClientSeats.Join): void => {
    const { room, subscription } = join
    const seat = join.seat && ClientSeats.playerOf(session, join.seat)
    const chosen = session.opening?.room === room && { options: session.opening.options }
    session.opening = null
    session.subscription = subscription
    const unopened = refusedOpenings.get(session)
    refusedOpenings.delete(session)
    const explanation = unopened?.room === room
      ? unopened.problem
      : seat?.profile.options && playerOptionsProblem(game, seat.profile.options)
    if (explanation) return refuse(session, subscription, new SeatError({ reason: "refused", explanation }))
    session.views.announced(join, feeds.codec.hash)
    // Replays cannot be predicted: they may pause or change speed at any time.
    session.views.foresees = join.foresees === true && !isShowing(room)
    session.hasSeat = () => seat !== null && gameClient.hasSeat(room, ClientSeats.seatTokenIn(gameClient, room, seat))
    session.findSeat = seat === null ? undefined : gameClient.seatFinder(seat.token)
    session.isReturning = join.had !== undefined
    session.had = join.had ?? null
    // The token identifies the seat before `take` has finished, so a player who reconnects sees no gap.
    session.views.own.viewer = seat === null ? null : gameClient.viewer?.(seat.token, seat.renewal) ?? null
    if (!feeds.watch(session, room)) return
    gate.entered(session)
    const reason = seat === null && chosen ? quotas.enter(room, session.source) : null
    if (reason !== null) refuse(session, subscription, new SeatError({ reason }))
    if (seat === null) seats.release(session)
    else seats.take(session, { ...join, sender: join.seat!.sender, seat: { ...seat, ...chosen } })
  }

  const handle = (session: ClientSession, message: ClientMessage): void => {
    switch (message._tag) {
      case "inputs":
        if (message.at !== undefined) session.pongLater(message.at)
        return forwardInputs(forInputs, session, message) ? undefined : reject(session)
      case "actions":
        session.actions ??= new ClientActions(session, game, gameClient, submit)
        return session.actions.receive(message, now()) ? undefined : reject(session)
      case "ping":
        answerPing(session, message)
        return message.rests && rest(session)
      case "read":
        // The node decides how many reports it gets, so those cost the client nothing.
        if (session.reported(message.report)) session.allowance.refund(1)
        return
      case "resync":
        session.views.announced(message, feeds.codec.hash)
        return session.resync()
      case "join":
        return join(session, message)
      case "leave":
        if (session.token === null && session.room !== null) quotas.stopWatching(session.room as RoomId, session.source)
        return seats.leave(session, message.isCancel && graceMsFor(session))
      case "cancel":
        if (session.seating !== null) run(session.seating.held.cancel(graceMsFor(session), "stay"))
        return
      case "act":
        if (session.seating !== null) run(session.seating.held.act(message.act, message.ballot))
        return
      case "open":
        return open(session, message.room, message.options)
      case "add-bot":
        return void run(pageBots.add(session, message.level, message.token))
      case "restart":
        return feeds.restart(session)
      case "sign-in":
      case "find":
      case "list-rooms":
        return
    }
  }

  /** Opens a new room. The game's schema decides which options are valid. */
  const open = (session: ClientSession, room: RoomId, given: RoomOptions): void => {
    const options = Boundary.options(game, given)
    if (options === null) {
      refusedOpenings.set(session, { room, problem: optionsProblem(game, given) })
      return reject(session)
    }
    session.opening = { room, options }
    // The client learns the reason when it tries to join the room.
    if (quotas.enter(room, session.source) !== null) return
    run(Effect.timeoutOption(gameClient.open(room, options), openWithinMs))
  }

  /** Handles one message. `body` is null for a frame that cannot hold one, such as a WebSocket text frame. */
  const receive = (session: ClientSession, body: Uint8Array | null, nowMs: number): void => {
    if (!session.allowance.take(1, nowMs)) {
      if (!session.patience.take(1, nowMs)) session.end("invalid")
      return metrics.limited(1)
    }
    if (body === null) return reject(session)
    const message = decode(body)
    if (message === null || (message._tag === "join" && message.version !== protocolVersion)) {
      session.answer(encode(rejectionOf(body)))
      return reject(session)
    }
    session.hasSpoken = true
    const cost = (costs.get(message._tag) ?? 1) - 1
    if (cost > 0 && !session.allowance.take(cost, nowMs)) {
      if (message._tag === "add-bot") PageBots.refuse(session, "You are adding bots too quickly.")
      return metrics.limited(1)
    }
    gate.pass(session, message, handle)
  }
  return { countRejection, receive }
})
