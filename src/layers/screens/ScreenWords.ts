/** What screens say: decoded by its schema, counted where that fails, and done. */
import { Effect, Schema } from "effect"
import { protocolVersion } from "../../protocol/Discovery.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { NumberedInput } from "../../protocol/Input.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import { type BotLevel, ScreenMessage } from "../../protocol/Session.ts"
import { isShowing } from "../../protocol/Showing.ts"
import { guard } from "../../protocol/Validation.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { GameClient } from "../../services/GameClient.ts"
import { runner } from "../../services/Organs.ts"
import { Rejections } from "../../services/Rejections.ts"
import { queued } from "../queues/HandleEach.ts"
import * as Companions from "./Companions.ts"
import type { GatewayMetrics } from "./GatewayMetrics.ts"
import type { Holdings } from "./Holdings.ts"
import type * as RoomFeeds from "./RoomFeeds.ts"
import { encode, invalidMessagesMax, type Screen } from "./Screen.ts"
import type * as ScreenSeats from "./ScreenSeats.ts"

/** A room that is not open after so long is not asked for any more. */
const openWithinMs = 5_000

/** More messages with inputs than this wait nowhere: their screens send them again. */
const inputsWaitingMax = 8_192

/** What a message costs of the screen's allowance: what makes work for the whole cluster costs more. */
const costs: { readonly [tag: string]: number } = { join: 24, leave: 24, open: 24, "add-bot": 24, resync: 8, act: 8 }

const decode = bodyReader(ScreenMessage)

export const make = Effect.fnUntraced(function*(
  feeds: Effect.Effect.Success<ReturnType<typeof RoomFeeds.make>>,
  seats: Effect.Effect.Success<ReturnType<typeof ScreenSeats.make>>,
  holdings: Holdings,
  metrics: GatewayMetrics,
  now: () => number
) {
  const client = yield* GameClient
  const game = yield* CurrentGame
  const rejections = yield* Rejections
  const run = yield* runner("what screens say")
  const companions = yield* Companions.make
  const submit = yield* queued("the inputs of screens", inputsWaitingMax)
  const isInput = guard(game.Input)

  const reject = (screen: Screen): void => {
    rejections.add()
    metrics.rejected(1)
    if (++screen.invalidMessages >= invalidMessagesMax) {
      run(Effect.logDebug("A screen that sends what no schema takes is closed"))
      screen.end("invalid")
    }
  }

  const areInputs = (inputs: ReadonlyArray<NumberedInput>): boolean =>
    inputs.every(([number, input], index) => number === inputs[0]![0] + index && number > 0 && isInput(input))

  const sendInputs = (screen: Screen, epoch: number, inputs: ReadonlyArray<NumberedInput>): void => {
    const { feed, seating } = screen
    if (seating === null) return
    // Numbered under an older reign, perhaps in another lineage: the screen sends them again when it has seen the newer.
    if (feed !== null && feed.newest !== null && epoch < feed.newest.epoch) return
    if (!areInputs(inputs) || !seating.audit.sent(inputs)) return reject(screen)
    submit(seating.held.input(inputs))
  }

  const join = (screen: Screen, join: ScreenSeats.Join): void => {
    const { room, seat, subscription, version, views } = join
    if (version !== protocolVersion) {
      const detail = `This page speaks version ${version}, the node version ${protocolVersion}: load the page again.`
      screen.send(encode({ _tag: "refused", subscription, reason: "version", detail }))
      return
    }
    screen.subscription = subscription
    screen.views.readsBits = views === feeds.codec.hash
    // Nobody can foresee when a replay pauses, or how fast it goes.
    screen.views.foresees = join.foresees === true && !isShowing(room)
    screen.had = join.had ?? null
    feeds.watch(screen, room)
    if (seat === null) seats.release(screen)
    else seats.take(screen, { ...join, seat })
  }

  const handle = (screen: Screen, message: ScreenMessage): void => {
    switch (message._tag) {
      case "inputs":
        return sendInputs(screen, message.epoch, message.inputs)
      case "ping":
        if (message.holds !== undefined) screen.views.confirm(message.holds)
        return screen.send(encode({ _tag: "pong", at: message.at }))
      case "resync":
        screen.views.readsBits = message.views === feeds.codec.hash
        return screen.resync()
      case "join":
        return join(screen, message)
      case "leave":
        return seats.leave(screen)
      case "act":
        if (screen.seating !== null) run(screen.seating.held.act(message.act, message.ballot))
        return
      case "open":
        return open(screen, message.room, message.options)
      case "add-bot":
        return addBot(screen, message.level)
    }
  }

  /** A room of one's own; what its options may be is the game's business. */
  const open = (screen: Screen, room: RoomId, options: RoomOptions): void => {
    if (game.match !== undefined && !Schema.is(game.match.Options)(options)) return reject(screen)
    // Who goes there next is told why not.
    if (holdings.enter(room, screen.source) !== null) return
    run(Effect.timeoutOption(client.open(room, options), openWithinMs))
  }

  /** For who plays there. */
  const addBot = ({ feed, seating }: Screen, level: BotLevel): void => {
    if (seating !== null && feed?.newest != null) run(companions.add(feed.newest.view, level))
  }

  /** A message came; null for what cannot be one. */
  const receive = (screen: Screen, body: Uint8Array | null): void => {
    if (!screen.allowance.take(1, now())) {
      if (!screen.patience.take(1, now())) screen.end("invalid")
      return metrics.limited(1)
    }
    const message = body === null ? null : decode(body)
    if (message === null) return reject(screen)
    screen.hasSpoken = true
    const cost = (costs[message._tag] ?? 1) - 1
    if (cost > 0 && !screen.allowance.take(cost, now())) return metrics.limited(1)
    handle(screen, message)
  }

  return receive
})
