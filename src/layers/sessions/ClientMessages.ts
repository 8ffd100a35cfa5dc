/** Handles messages from clients: applies the rate limit, validates each message and dispatches it. */
import { Effect } from "effect"
import { loggable } from "../../core/data/text/Thrown.ts"
import * as Boundary from "../../core/host/sequencer/Boundary.ts"
import { LogLimiter } from "../../core/network/admission/LogLimiter.ts"
import { playerOptionsProblem } from "../../core/room/context/PlayerOptions.ts"
import { protocolVersion } from "../../protocol/Discovery.ts"
import { decodeBody, FrameError } from "../../protocol/Frame.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import { isShowing } from "../../protocol/RoomName.ts"
import { schemaProblem, withoutValue } from "../../protocol/SchemaProblem.ts"
import { type Ping, ScreenMessage } from "../../protocol/Session.ts"
import { SeatError } from "../../services/clients/GameClient.ts"
import { Rejections } from "../../services/clients/Rejections.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import * as Complete from "../../services/node/Complete.ts"
import { runner } from "../../services/node/Organs.ts"
import { queued } from "../queues/HandleEach.ts"
import type { AddressQuotas } from "./AddressQuotas.ts"
import type { Gate } from "./Gate.ts"
import type { GatewayMetrics } from "./GatewayMetrics.ts"
import * as PageBots from "./PageBots.ts"
import { refuse } from "./Refusals.ts"
import type * as RoomFeeds from "./RoomFeeds.ts"
import { encode, invalidMessagesMax, type Screen } from "./ClientSession.ts"
import { ScreenActions } from "./ClientActions.ts"
import * as ScreenInputs from "./ClientInputs.ts"
import * as ScreenSeats from "./ClientSeats.ts"
import type * as TabBots from "./TabBots.ts"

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
  actions: 2
}))

const decode = bodyReader(ScreenMessage)

const problemOf = (body: Uint8Array): string => {
  try {
    return withoutValue(schemaProblem(ScreenMessage, decodeBody(body)) ?? "malformed body")
  } catch (error) {
    return error instanceof FrameError ? error.message : "malformed body"
  }
}

const answerPing = (screen: Screen, { answer, at, holds }: typeof Ping.Type): void => {
  if (holds !== undefined) screen.views.confirm(holds)
  if (answer === undefined) screen.answer(encode({ _tag: "pong", at }))
  else if (answer === "later") screen.pongLater(at)
}

const otherVersion = ({ subscription, version }: ScreenSeats.Join): Uint8Array => {
  const detail =
    `This page uses protocol version ${version}, but the node uses version ${protocolVersion}. Reload the page.`
  return encode({ _tag: "refused", subscription, reason: "version", detail })
}

const noteAbilities = (screen: Screen, join: ScreenSeats.Join): void => {
  // Replays cannot be predicted: they may pause or change speed at any time.
  screen.views.foresees = join.foresees === true && !isShowing(join.room)
  screen.knowsFaults = join.faults === true
  screen.wantsReigns = join.reigns === true
  if (join.pieces) screen.usePieces()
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
  seats: Effect.Effect.Success<ReturnType<typeof ScreenSeats.make>>,
  pageBots: Effect.Effect.Success<ReturnType<typeof TabBots.make>>,
  quotas: AddressQuotas,
  gate: Gate,
  metrics: GatewayMetrics,
  rest: (screen: Screen) => void,
  now: () => number
) {
  const client = yield* Complete.GameClient
  const game = yield* CurrentGame
  const rejections = yield* Rejections
  const run = yield* runner("client messages")
  const submit = yield* queued("client inputs", inputsWaitingMax)

  const countRejection = (): void => {
    rejections.add()
    metrics.rejected(1)
  }
  const forInputs = { game, submit, countRejection, logFault: faultLogger(now, run) }
  const reject = (screen: Screen): void => {
    countRejection()
    if (++screen.invalidMessages >= invalidMessagesMax) {
      run(Effect.logDebug("disconnecting a client that sends invalid messages"))
      screen.end("invalid")
    }
  }

  const join = (screen: Screen, join: ScreenSeats.Join): void => {
    const { room, subscription } = join
    const seat = join.seat && ScreenSeats.playerOf(screen, join.seat)
    const chosen = screen.opening?.room === room && { options: screen.opening.options }
    screen.opening = null
    if (join.version !== protocolVersion) return screen.send(otherVersion(join))
    screen.subscription = subscription
    const explanation = seat?.profile.options && playerOptionsProblem(game, seat.profile.options)
    if (explanation) return refuse(screen, subscription, new SeatError({ reason: "refused", explanation }))
    screen.views.announced(join, feeds.codec.hash)
    noteAbilities(screen, join)
    screen.hasSeat = () => seat !== null && client.hasSeat(room, seat.token)
    screen.findSeat = seat === null ? undefined : client.seatFinder(seat.token)
    screen.isReturning = join.had !== undefined
    screen.had = join.had ?? null
    // The token identifies the seat before `take` has finished, so a player who reconnects sees no gap.
    screen.views.own.viewer = seat === null ? null : client.viewer?.(seat.token, seat.renewal) ?? null
    if (!feeds.watch(screen, room)) return
    gate.entered(screen)
    const reason = seat === null && chosen ? quotas.enter(room, screen.source) : null
    if (reason !== null) refuse(screen, subscription, new SeatError({ reason }))
    if (seat === null) seats.release(screen)
    else seats.take(screen, { ...join, seat: { ...seat, ...chosen } })
  }

  const handle = (screen: Screen, message: ScreenMessage): void => {
    switch (message._tag) {
      case "inputs":
        if (message.at !== undefined) screen.pongLater(message.at)
        return ScreenInputs.forward(forInputs, screen, message) ? undefined : reject(screen)
      case "actions":
        screen.actions ??= new ScreenActions(screen, game, client, submit)
        return screen.actions.receive(message) ? undefined : reject(screen)
      case "ping":
        answerPing(screen, message)
        return message.rests && rest(screen)
      case "read":
        // The node decides how many reports it gets, so those cost the client nothing.
        if (screen.reported(message.report)) screen.allowance.refund(1)
        return
      case "resync":
        screen.views.announced(message, feeds.codec.hash)
        return screen.resync()
      case "join":
        return join(screen, message)
      case "leave":
        if (screen.token === null && screen.room !== null) quotas.stopWatching(screen.room as RoomId, screen.source)
        return seats.leave(screen)
      case "act":
        if (screen.seating !== null) run(screen.seating.held.act(message.act, message.ballot))
        return
      case "open":
        return open(screen, message.room, message.options)
      case "add-bot":
        return void run(pageBots.add(screen, message.level, message.token))
      case "restart":
        return feeds.restart(screen)
      case "sign-in":
      case "find":
      case "list-rooms":
        return
    }
  }

  /** Opens a new room. The game's schema decides which options are valid. */
  const open = (screen: Screen, room: RoomId, given: RoomOptions): void => {
    const options = Boundary.options(game, given)
    if (options === null) return reject(screen)
    screen.opening = { room, options }
    // The client learns the reason when it tries to join the room.
    if (quotas.enter(room, screen.source) !== null) return
    run(Effect.timeoutOption(client.open(room, options), openWithinMs))
  }

  /** Handles one message. `body` is null for a frame that cannot hold one, such as a WebSocket text frame. */
  const receive = (screen: Screen, body: Uint8Array | null, nowMs: number): void => {
    if (!screen.allowance.take(1, nowMs)) {
      if (!screen.patience.take(1, nowMs)) screen.end("invalid")
      return metrics.limited(1)
    }
    const message = body === null ? null : decode(body)
    if (message === null && body !== null) screen.answer(encode({ _tag: "invalid", detail: problemOf(body) }))
    if (message === null) return reject(screen)
    screen.hasSpoken = true
    const cost = (costs.get(message._tag) ?? 1) - 1
    if (cost > 0 && !screen.allowance.take(cost, nowMs)) {
      if (message._tag === "add-bot") PageBots.refuse(screen, "You are adding bots too quickly.")
      return metrics.limited(1)
    }
    gate.pass(screen, message, handle)
  }
  return { countRejection, receive }
})
