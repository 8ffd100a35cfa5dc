/**
 * Implements `Screens`, the service that serves clients (browser pages and thin clients), on top of `GameClient`. All
 * clients of a room share one subscription, and each view is encoded once. Invalid messages are counted, and a client
 * that keeps sending them is disconnected.
 */
import { Effect, Stream } from "effect"
import type { Source } from "../../core/admission/Source.ts"
import { mayIdle } from "../../core/Stepless.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { Activity } from "../../services/Activity.ts"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { GameClient } from "../../services/GameClient.ts"
import { errand, runner } from "../../services/Organs.ts"
import { Rejections } from "../../services/Rejections.ts"
import { type AttachedScreen, Screens, type ScreenSocket } from "../../services/Screens.ts"
import { DevHooks } from "../ticking/DevHooks.ts"
import * as AddressQuotas from "./AddressQuotas.ts"
import * as ClientMessages from "./ClientMessages.ts"
import * as ClusterUpdates from "./ClusterUpdates.ts"
import type { Gate, GateMaker } from "./Gate.ts"
import * as GatewayMetrics from "./GatewayMetrics.ts"
import * as IdleClients from "./IdleClients.ts"
import * as RoomFeeds from "./RoomFeeds.ts"
import { Screen } from "./Screen.ts"
import * as ScreenNotices from "./ScreenNotices.ts"
import * as ScreenPresence from "./ScreenPresence.ts"
import * as ScreenSeats from "./ScreenSeats.ts"
import * as TabBots from "./TabBots.ts"
import * as Welcomes from "./Welcomes.ts"

const unnamedSources = (): () => Source => {
  let count = 0
  return () => ({ name: `client ${++count}`, isHere: false })
}

export const make = Effect.fnUntraced(function*(makeGate: GateMaker) {
  const client = yield* GameClient
  const game = yield* CurrentGame
  const { dropAfterMs, invitation, seatKeptMs } = yield* ClusterConfig
  const rejections = yield* Rejections
  const clock = yield* Effect.clock
  const run = yield* runner("clients")
  const now = () => clock.unsafeCurrentTimeMillis()

  const dev = yield* DevHooks
  if (dev !== null) yield* dev.startClients

  const screens = new Set<Screen>()
  const admitted = new Set<Screen>()
  const keptMs = game.match === undefined ? seatKeptMs : dropAfterMs
  const quotas = yield* AddressQuotas.make(keptMs, now)
  const metrics = yield* GatewayMetrics.make
  const seats = yield* ScreenSeats.make(quotas)
  const cluster = yield* ClusterUpdates.make(admitted, now)
  const feeds = yield* RoomFeeds.make(metrics, (screen, error): void => {
    ScreenNotices.notifyBarred(client, screen, error)
    feeds.unwatch(screen)
    seats.release(screen)
  }, cluster.update)
  const admit = (screen: Screen): void => {
    if (!admitted.has(screen)) cluster.update(screen)
    admitted.add(screen)
  }
  const expel = (screen: Screen): void => {
    admitted.delete(screen)
    feeds.unwatch(screen)
    seats.release(screen)
  }
  const gate = yield* makeGate({ quotas, admit, expel })
  const entered = (screen: Screen): void => {
    gate.entered(screen)
    cluster.update(screen)
  }
  const welcomes = yield* Welcomes.make(keptMs, gate.offers)
  const pass: Gate["pass"] = (screen, message, handle) => {
    if (message._tag === "list-rooms") cluster.subscribe(screen, message.wish)
    else if (!welcomes.turnsAway(screen, message)) gate.pass(screen, message, handle)
  }
  const bots = yield* TabBots.make(quotas)
  const receive = yield* ClientMessages.make(feeds, seats, bots, quotas, { ...gate, entered, pass }, metrics, now)
  const welcomeAgain = (screen: Screen): void => {
    feeds.unwatch(screen)
    seats.release(screen)
    welcomes.greet(screen)
  }

  const [activity, unnamedSource] = [yield* Activity, unnamedSources()]
  const attach = (socket: ScreenSocket, source: Source = unnamedSource()): AttachedScreen => {
    if (activity?.isTab) activity.stir()
    const screen = new Screen(socket, quotas.connect(source), metrics, now, (_, { seat }) => {
      if (screen.room === null) return
      run(client.dispute(screen.room as RoomId, seat, "the input hash does not match the inputs that were sent"))
    })
    screen.isQuiet = screen.isTunnelled && mayIdle(game)
    screen.onSent = dev?.sent
    screens.add(screen)
    metrics.screens(screens.size)
    welcomes.greet(screen)
    gate.arrived?.(screen)
    if (gate.offers.accounts !== true) admit(screen)
    return {
      receive: (body) => {
        // Ignore messages from a client that is closed or closing: a seat that it took now would never be released.
        if (!screens.has(screen) || !screen.isOpen) return
        const nowMs = now()
        ScreenPresence.hear(screen, nowMs, run)
        receive(screen, body, nowMs)
      },
      heard: () => {
        screen.answered()
        ScreenPresence.hear(screen, now(), run)
      },
      drained: () => screen.drained(),
      broke: () => {
        rejections.add()
        metrics.rejected(1)
      },
      moving: (withinMs) => screen.seating?.held.moveOn?.(withinMs),
      gone: () => {
        if (!screens.delete(screen)) return
        quotas.disconnect(screen.source)
        metrics.screens(screens.size)
        gate.gone(screen)
        expel(screen)
      }
    }
  }

  yield* errand(
    "cluster view sender",
    Stream.runForEach(client.cluster, (view) => {
      quotas.look(view.rooms)
      gate.review?.(screens)
      return Effect.flatMap(welcomes.follow(view), (isNews) => {
        if (isNews) screens.forEach(welcomeAgain)
        return cluster.publish(view)
      })
    })
  )
  const storedLosses = yield* ScreenNotices.forward(client, admitted, now, feeds.showAll)
  const attendIdle = mayIdle(game) ? IdleClients.make(client, screens, run) : null
  yield* ScreenPresence.monitor(screens, now, run, (nowMs, isResting) => {
    storedLosses.deliver(screens, nowMs)
    if (!isResting) attendIdle?.(nowMs)
  })
  yield* Effect.addFinalizer(() => Effect.sync(() => screens.forEach((screen) => screen.end("leaving"))))

  return Screens.of({
    invitation,
    isFull: (source = unnamedSource()) => quotas.isFull(source),
    attach,
    runBots: bots.runBots,
    count: Effect.sync(() => screens.size)
  })
})
