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
import * as ClientNotices from "./ClientNotices.ts"
import * as ClientSeats from "./ClientSeats.ts"
import { ClientSession, type SessionOwner } from "./ClientSession.ts"
import * as ClientTimeouts from "./ClientTimeouts.ts"
import * as ClusterUpdates from "./ClusterUpdates.ts"
import type { Gate, GateMaker } from "./Gate.ts"
import * as GatewayMetrics from "./GatewayMetrics.ts"
import * as IdleClients from "./IdleClients.ts"
import * as RoomFeeds from "./RoomFeeds.ts"
import * as TabBots from "./TabBots.ts"
import * as Welcomes from "./Welcomes.ts"

const unnamedSources = (): () => Source => {
  let count = 0
  return () => ({ name: `client ${++count}`, isHere: false })
}

type Run = (effect: Effect.Effect<void>) => void

const disputing = (gameClient: Client, run: Run): SessionOwner["disputed"] => ({ room }, { seat }) => {
  if (room !== null) {
    run(gameClient.dispute(room as RoomId, seat, "the input hash does not match the inputs that were sent"))
  }
}

/** What becomes of a transport's reports on a client. */
interface Handlers extends Pick<ClientTimeouts.ClientTimeouts, "hear"> {
  readonly now: () => number
  readonly receive: (session: ClientSession, body: Uint8Array | null, nowMs: number) => void
  readonly broke: () => void
  readonly gone: (session: ClientSession) => void
}

const callbacksOf = (session: ClientSession, { broke, gone, hear, now, receive }: Handlers): AttachedScreen => {
  let isGone = false
  return {
    receive: (body) => {
      // Ignore messages from a client that is closed or closing: a seat that it took now would never be released.
      if (isGone || !session.isOpen) return
      const nowMs = now()
      hear(session, nowMs)
      receive(session, body, nowMs)
    },
    heard: () => {
      session.answered()
      hear(session, now())
    },
    drained: () => session.drained(),
    broke,
    moving: (withinMs) => session.seating?.held.moveOn(withinMs),
    gone: () => {
      if (isGone) return
      isGone = true
      gone(session)
    }
  }
}

export const make = Effect.fnUntraced(function*(makeGate: GateMaker) {
  const gameClient = yield* Complete.GameClient
  const game = yield* CurrentGame
  const { dropAfterMs, invitation, seatKeptMs } = yield* ClusterConfig
  const clock = yield* Effect.clock
  const run = yield* runner("clients")
  const now = () => clock.unsafeCurrentTimeMillis()

  const dev = yield* DevHooks
  if (dev !== null) yield* dev.startClients

  const sessions = new Set<ClientSession>()
  const admitted = new Set<ClientSession>()
  const keptMs = game.match === undefined ? seatKeptMs : dropAfterMs
  const quotas = yield* AddressQuotas.make(keptMs, now)
  const metrics = yield* GatewayMetrics.make
  const seats = yield* ClientSeats.make(quotas)
  const cluster = yield* ClusterUpdates.make(admitted, (room): ReadonlyArray<ClientSession> => feeds.sessionsIn(room))
  const feeds = yield* RoomFeeds.make(metrics, (session, error): void => {
    ClientNotices.notifyBarred(gameClient, session, error)
    feeds.unwatch(session)
    seats.release(session)
  }, cluster.update)
  const admit = (session: ClientSession): void => {
    if (admitted.has(session)) return
    admitted.add(session)
    cluster.admit(session)
  }
  const expel = (session: ClientSession): void => {
    admitted.delete(session)
    cluster.forget(session)
    feeds.unwatch(session)
    seats.release(session)
  }
  const gate = yield* makeGate({ quotas, admit, expel })
  const entered = (session: ClientSession): void => {
    gate.entered(session)
    cluster.update(session)
  }
  const storedLosses = yield* ClientNotices.forward(gameClient, admitted, now, feeds)
  const timeouts = yield* ClientTimeouts.make(sessions, keptMs, now, run, {
    moved: (session) => {
      cluster.update(session)
      storedLosses.deliver(session, now())
    },
    probed: cluster.sendRoundTrips,
    attend: mayIdle(game)
      ? IdleClients.make(gameClient, run, (game.context?.shownTimers.length ?? 0) > 0)
      : () => Infinity
  })
  const welcomes = yield* Welcomes.make(keptMs, gate.offers, timeouts.resting)
  const pass: Gate["pass"] = (session, message, handle) => {
    if (message._tag === "list-rooms") cluster.subscribe(session, message.wish)
    else if (!welcomes.turnsAway(session, message)) gate.pass(session, message, handle)
  }
  const bots = yield* TabBots.make(quotas)
  const { countRejection, receive } = yield* ClientMessages.make(
    feeds,
    seats,
    bots,
    quotas,
    { ...gate, entered, pass },
    metrics,
    timeouts.rest,
    now
  )
  const welcomeAgain = (session: ClientSession): void => {
    feeds.unwatch(session)
    seats.release(session)
    welcomes.greet(session)
  }

  const gone = (session: ClientSession): void => {
    sessions.delete(session)
    timeouts.forget(session)
    quotas.disconnect(session.source)
    metrics.screens(sessions.size)
    gate.gone(session)
    expel(session)
  }
  const handlers: Handlers = { now, receive, broke: countRejection, gone, hear: timeouts.hear }
  const owner: SessionOwner = { now, remind: timeouts.remind, disputed: disputing(gameClient, run) }
  const [activity, unnamedSource] = [yield* Activity, unnamedSources()]
  const attach = (socket: ScreenSocket, source: Source = unnamedSource()): AttachedScreen => {
    if (activity?.isTab) activity.stir()
    const session = new ClientSession(socket, quotas.connect(source), metrics, owner)
    session.isQuiet = session.isTunnelled && mayIdle(game)
    session.onSent = dev?.sent
    sessions.add(session)
    timeouts.remind(session, session.probeInMs(now()))
    metrics.screens(sessions.size)
    welcomes.greet(session)
    gate.arrived?.(session)
    if (gate.offers.accounts !== true) admit(session)
    return callbacksOf(session, handlers)
  }

  yield* errand(
    "cluster view sender",
    Stream.runForEach(gameClient.cluster, (view) => {
      quotas.look(view.rooms)
      gate.review?.(sessions)
      return Effect.flatMap(welcomes.follow(view), (isNews) => {
        if (isNews) sessions.forEach(welcomeAgain)
        return cluster.publish(view)
      })
    })
  )
  yield* Effect.addFinalizer(() => Effect.sync(() => sessions.forEach((session) => session.end("leaving"))))

  return Screens.of({
    invitation,
    isFull: (source = unnamedSource()) => quotas.isFull(source),
    attach,
    runBots: bots.runBots,
    count: Effect.sync(() => sessions.size)
  })
})
