/**
 * Implements `Screens`, the service that serves clients (browser pages and thin clients), on top of `GameClient`. All
 * clients of a room share one subscription, and each view is encoded once. Invalid messages are counted, and a client
 * that keeps sending them is disconnected.
 */
import { Effect, Stream } from "effect"
import type { Source } from "../../core/network/admission/Source.ts"
import { mayIdle } from "../../core/room/Stepless.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { Client } from "../../services/clients/GameClient.ts"
import { type AttachedScreen, Screens, type ScreenSocket } from "../../services/clients/Screens.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { Activity } from "../../services/node/Activity.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import * as Complete from "../../services/node/Complete.ts"
import { errand, runner } from "../../services/node/Organs.ts"
import { DevHooks } from "../ticking/DevHooks.ts"
import * as AddressQuotas from "./AddressQuotas.ts"
import * as ClientMessages from "./ClientMessages.ts"
import * as ClusterUpdates from "./ClusterUpdates.ts"
import type { Gate, GateMaker } from "./Gate.ts"
import * as GatewayMetrics from "./GatewayMetrics.ts"
import * as IdleClients from "./IdleClients.ts"
import * as RoomFeeds from "./RoomFeeds.ts"
import { Screen, type ScreenOwner } from "./ClientSession.ts"
import * as ScreenNotices from "./ClientNotices.ts"
import * as ScreenPresence from "./ClientTimeouts.ts"
import * as ScreenSeats from "./ClientSeats.ts"
import * as TabBots from "./TabBots.ts"
import * as Welcomes from "./Welcomes.ts"

const unnamedSources = (): () => Source => {
  let count = 0
  return () => ({ name: `client ${++count}`, isHere: false })
}

type Run = (effect: Effect.Effect<void>) => void

const disputing = (client: Client, run: Run): ScreenOwner["disputed"] => ({ room }, { seat }) => {
  if (room !== null) {
    run(client.dispute(room as RoomId, seat, "the input hash does not match the inputs that were sent"))
  }
}

/** What becomes of a transport's reports on a client. */
interface Handlers extends Pick<ScreenPresence.ScreenPresence, "hear"> {
  readonly now: () => number
  readonly receive: (screen: Screen, body: Uint8Array | null, nowMs: number) => void
  readonly broke: () => void
  readonly gone: (screen: Screen) => void
}

const callbacksOf = (screen: Screen, { broke, gone, hear, now, receive }: Handlers): AttachedScreen => {
  let isGone = false
  return {
    receive: (body) => {
      // Ignore messages from a client that is closed or closing: a seat that it took now would never be released.
      if (isGone || !screen.isOpen) return
      const nowMs = now()
      hear(screen, nowMs)
      receive(screen, body, nowMs)
    },
    heard: () => {
      screen.answered()
      hear(screen, now())
    },
    drained: () => screen.drained(),
    broke,
    moving: (withinMs) => screen.seating?.held.moveOn(withinMs),
    gone: () => {
      if (isGone) return
      isGone = true
      gone(screen)
    }
  }
}

export const make = Effect.fnUntraced(function*(makeGate: GateMaker) {
  const client = yield* Complete.GameClient
  const game = yield* CurrentGame
  const { dropAfterMs, invitation, seatKeptMs } = yield* ClusterConfig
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
  const cluster = yield* ClusterUpdates.make(admitted, (room): ReadonlyArray<Screen> => feeds.screensIn(room))
  const feeds = yield* RoomFeeds.make(metrics, (screen, error): void => {
    ScreenNotices.notifyBarred(client, screen, error)
    feeds.unwatch(screen)
    seats.release(screen)
  }, cluster.update)
  const admit = (screen: Screen): void => {
    if (admitted.has(screen)) return
    admitted.add(screen)
    cluster.admit(screen)
  }
  const expel = (screen: Screen): void => {
    admitted.delete(screen)
    cluster.forget(screen)
    feeds.unwatch(screen)
    seats.release(screen)
  }
  const gate = yield* makeGate({ quotas, admit, expel })
  const entered = (screen: Screen): void => {
    gate.entered(screen)
    cluster.update(screen)
  }
  const storedLosses = yield* ScreenNotices.forward(client, admitted, now, feeds)
  const presence = yield* ScreenPresence.make(screens, keptMs, now, run, {
    moved: (screen) => {
      cluster.update(screen)
      storedLosses.deliver(screen, now())
    },
    probed: cluster.sendRoundTrips,
    attend: mayIdle(game) ? IdleClients.make(client, run, (game.context?.shownTimers.length ?? 0) > 0) : () => Infinity
  })
  const welcomes = yield* Welcomes.make(keptMs, gate.offers, presence.resting)
  const pass: Gate["pass"] = (screen, message, handle) => {
    if (message._tag === "list-rooms") cluster.subscribe(screen, message.wish)
    else if (!welcomes.turnsAway(screen, message)) gate.pass(screen, message, handle)
  }
  const bots = yield* TabBots.make(quotas)
  const { countRejection, receive } = yield* ClientMessages.make(
    feeds,
    seats,
    bots,
    quotas,
    { ...gate, entered, pass },
    metrics,
    presence.rest,
    now
  )
  const welcomeAgain = (screen: Screen): void => {
    feeds.unwatch(screen)
    seats.release(screen)
    welcomes.greet(screen)
  }

  const gone = (screen: Screen): void => {
    screens.delete(screen)
    presence.forget(screen)
    quotas.disconnect(screen.source)
    metrics.screens(screens.size)
    gate.gone(screen)
    expel(screen)
  }
  const handlers: Handlers = { now, receive, broke: countRejection, gone, hear: presence.hear }
  const owner: ScreenOwner = { now, remind: presence.remind, disputed: disputing(client, run) }
  const [activity, unnamedSource] = [yield* Activity, unnamedSources()]
  const attach = (socket: ScreenSocket, source: Source = unnamedSource()): AttachedScreen => {
    if (activity?.isTab) activity.stir()
    const screen = new Screen(socket, quotas.connect(source), metrics, owner)
    screen.isQuiet = screen.isTunnelled && mayIdle(game)
    screen.onSent = dev?.sent
    screens.add(screen)
    presence.remind(screen, screen.probeInMs(now()))
    metrics.screens(screens.size)
    welcomes.greet(screen)
    gate.arrived?.(screen)
    if (gate.offers.accounts !== true) admit(screen)
    return callbacksOf(screen, handlers)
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
  yield* Effect.addFinalizer(() => Effect.sync(() => screens.forEach((screen) => screen.end("leaving"))))

  return Screens.of({
    invitation,
    isFull: (source = unnamedSource()) => quotas.isFull(source),
    attach,
    runBots: bots.runBots,
    count: Effect.sync(() => screens.size)
  })
})
