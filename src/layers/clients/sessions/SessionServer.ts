/**
 * Implements `Sessions`, the service that serves clients (browser pages and thin clients), on top of `ServedClient`. All
 * clients of a room share one subscription, and each view is encoded once. Invalid messages are counted, and a client
 * that keeps sending them is disconnected.
 */
import { Effect, Stream } from "effect"
import type { Resting } from "../../../core/client/session/Pings.ts"
import { keptInPlayMs } from "../../../core/host/sequencer/Lifecycle.ts"
import type { Source } from "../../../core/network/admission/Source.ts"
import { mayIdle } from "../../../core/room/Stepless.ts"
import type { Deploy } from "../../../protocol/Deploy.ts"
import { protocolVersion } from "../../../protocol/Discovery.ts"
import { encodeBody, withNumber } from "../../../protocol/Frame.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { ClientMessage } from "../../../protocol/Session.ts"
import {
  type Client,
  type ClusterView,
  endOf,
  type Notice,
  type SeatError
} from "../../../services/clients/GameClient.ts"
import { type Served, ServedClient } from "../../../services/clients/ServedClient.ts"
import { type AttachedSession, Sessions, type SessionSocket } from "../../../services/clients/Sessions.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { Activity } from "../../../services/node/Activity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { background, runner } from "../../../services/node/Supervisor.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import { DevHooks } from "../../hosting/DevHooks.ts"
import * as AddressQuotas from "./AddressQuotas.ts"
import * as ClientMessages from "./ClientMessages.ts"
import * as ClientSeats from "./ClientSeats.ts"
import { ClientSession, encode, refuse, type SessionOwner } from "./ClientSession.ts"
import * as ClientTimeouts from "./ClientTimeouts.ts"
import * as ClusterUpdates from "./ClusterUpdates.ts"
import type { Gate, GateMaker } from "./Gate.ts"
import * as GatewayMetrics from "./GatewayMetrics.ts"
import { handOver } from "./Handover.ts"
import { PageStore } from "./PageStore.ts"
import * as RoomFeeds from "./RoomFeeds.ts"
import * as TabBots from "./TabBots.ts"

const needingRules: ReadonlySet<ClientMessage["_tag"]> = new Set(["find", "open", "join"])

/** A node's welcome. It changes during a deploy, and the clients that are connected then get it again. */
const makeWelcomes = Effect.fnUntraced(function*(keptMs: number, offers: Gate["offers"], resting: Resting | null) {
  const [game, { cluster, invitation }, { name, peerId }] = yield* Effect.all([
    CurrentGame,
    ClusterConfig,
    NodeIdentity
  ])
  const saves = (yield* PageStore) !== null
  const links = yield* PeerLinks
  const { version } = game
  let deploy: Deploy | undefined

  const greet = (session: ClientSession): void =>
    session.send(encode({
      _tag: "welcome",
      version: protocolVersion,
      cluster,
      game: game.name,
      deploy: deploy ?? { version, inForce: version },
      tickRate: game.tickRate,
      peerId,
      name,
      seatKeptMs: keptMs,
      ...game.lifetime && { lifetimeMs: game.lifetime.roomMs },
      ...mayIdle(game) && { idles: true },
      ...session.isQuiet && { isQuiet: true },
      ...resting && !session.isTunnelled && { resting },
      hasBots: game.bot !== undefined,
      isPrivate: invitation !== undefined,
      saves,
      ...offers
    }))

  /** A gateway learns of an undo from its runners' handshakes. */
  const ofGateway = Effect.map(links.peers, (runners): Deploy | undefined => {
    const undone = Math.max(...runners.map(({ undoes = 0 }) => undoes))
    return undone > version ? { version, inForce: version, undone } : undefined
  })

  return {
    greet,
    /** Whether the request is dropped, because the node lacks the rules in force. The client's welcome has said so. */
    turnsAway: ({ _tag }: ClientMessage): boolean => deploy?.lacksRules === true && needingRules.has(_tag),
    /** Returns whether the connected clients need the new welcome. */
    follow: (view: ClusterView): Effect.Effect<boolean> =>
      Effect.map(view.servers === undefined ? Effect.succeed(view.deploy) : ofGateway, (next) => {
        const before = deploy
        deploy = next
        return next?.lacksRules !== before?.lacksRules ||
          (next?.lacksRules === true && next.inForce !== before?.inForce)
      })
  }
})

const heldMs = 30_000

/**
 * Notices of undone play from before this node's restart. The node learns of such a loss as it rejoins, usually before
 * its players have reconnected, so each notice is held for the clients that open its room soon afterwards.
 */
class StoredLosses<Client extends { readonly room: string | null }> {
  private readonly held = new Map<
    string | null,
    { readonly send: (client: Client) => void; readonly untilMs: number; readonly sent: WeakSet<Client> }
  >()

  hold(room: RoomId, nowMs: number, send: (client: Client) => void): void {
    this.held.set(room, { send, untilMs: nowMs + heldMs, sent: new WeakSet() })
  }

  /** Sends the notice of the client's room, unless the client has had it. */
  deliver(client: Client, nowMs: number): void {
    for (const [room, { untilMs }] of this.held) if (nowMs > untilMs) this.held.delete(room)
    const notice = this.held.get(client.room)
    if (notice === undefined || notice.sent.has(client)) return
    notice.sent.add(client)
    notice.send(client)
  }
}

/** Sends a notice to the clients that it concerns. */
const notify = (sessions: Iterable<ClientSession>, notice: Notice): void => {
  if ("_tag" in notice) {
    const body = encode(notice)
    for (const session of sessions) session.send(body)
  } else if ("ended" in notice) {
    const error = endOf(notice.ended)
    for (const session of sessions) {
      session.sendLastView()
      refuse(session, session.subscription, error)
    }
  } else {
    const body = encodeBody({ ...notice.lost, ...(notice.wasStored && { wasStored: true }) }, "msgpack")
    for (const session of sessions) session.send(withNumber(body, "subscription", session.subscription))
  }
}

/** Sends the room's last view and the fate of the client's actions, and says why nothing more will come. */
const notifyBarred = (gameClient: Served, session: ClientSession, error: SeatError): void => {
  const shown = session.feed?.newest
  const isSealed = shown != null && gameClient.isSealed(shown)
  session.resync()
  session.sendLastView()
  refuse(session, session.subscription, error, {
    ...isSealed && { last: session.actions?.result() ?? null },
    ...(error.reason === "removed" || error.reason === "locked") && { isShutOut: true }
  })
}

interface Feeds {
  readonly showAll: () => void
  readonly sessionsIn: (room: string) => ReadonlyArray<ClientSession>
}

/**
 * Notifies clients of host changes, rollbacks, and rooms that have ended or cannot continue. Returns the losses
 * that still wait for their clients.
 */
const forwardNotices = Effect.fnUntraced(
  function*(
    gameClient: Served,
    admitted: ReadonlySet<ClientSession>,
    now: () => number,
    { sessionsIn, showAll }: Feeds
  ) {
    const storedLosses = new StoredLosses<ClientSession>()
    const forwardOne = (notice: Notice): void => {
      // A client ignores the views that follow its room's end.
      if ("ended" in notice) showAll()
      if (!("wasStored" in notice)) return notify(notice.room == null ? admitted : sessionsIn(notice.room), notice)
      // The player of another tab has not seen what this one had stored.
      storedLosses.hold(notice.room, now(), (session) => session.isTunnelled || notify([session], notice))
      for (const session of sessionsIn(notice.room)) session.moved()
    }
    yield* background(
      "notice sender",
      Stream.runForEach(gameClient.notices, (notice) => Effect.sync(() => forwardOne(notice)))
    )
    return storedLosses
  }
)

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

const callbacksOf = (session: ClientSession, { broke, gone, hear, now, receive }: Handlers): AttachedSession => {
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
  const gameClient = yield* ServedClient
  const game = yield* CurrentGame
  const { dropAfterMs, invitation, seatKeptMs } = yield* ClusterConfig
  const clock = yield* Effect.clock
  const run = yield* runner("clients")
  const now = () => clock.unsafeCurrentTimeMillis()

  const dev = yield* DevHooks
  if (dev !== null) yield* dev.startClients

  const sessions = new Set<ClientSession>()
  const admitted = new Set<ClientSession>()
  const keptMs = keptInPlayMs(game, { dropAfterMs, seatKeptMs })
  const quotas = yield* AddressQuotas.make(keptMs, now)
  const metrics = yield* GatewayMetrics.make
  const seats = yield* ClientSeats.make(quotas)
  const cluster = yield* ClusterUpdates.make(admitted, (room): ReadonlyArray<ClientSession> => feeds.sessionsIn(room))
  const feeds = yield* RoomFeeds.make(metrics, (session, error): void => {
    notifyBarred(gameClient, session, error)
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
  const gate = yield* makeGate({ quotas, admit, expel, pause: cluster.pause })
  const entered = (session: ClientSession): void => {
    gate.entered(session)
    cluster.update(session)
  }
  const storedLosses = yield* forwardNotices(gameClient, admitted, now, feeds)
  const timeouts = yield* ClientTimeouts.make(sessions, keptMs, now, run, {
    moved: (session) => {
      cluster.update(session)
      storedLosses.deliver(session, now())
    },
    probed: cluster.sendRoundTrips,
    attend: mayIdle(game)
      ? ClientTimeouts.makeIdleRoomCheck(gameClient, run, game.shownTimers.length > 0)
      : () => Infinity
  })
  const welcomes = yield* makeWelcomes(keptMs, gate.offers, timeouts.resting)
  const pass: Gate["pass"] = (session, message, handle) => {
    if (message._tag === "list-rooms") cluster.subscribe(session, message.roomList)
    else if (!welcomes.turnsAway(message)) gate.pass(session, message, handle)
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
  const activity = yield* Activity
  const unnamedSource = unnamedSources()
  const attach = (socket: SessionSocket, source: Source = unnamedSource()): AttachedSession => {
    if (activity?.isTab) activity.stir()
    const isAboveLimit = quotas.isAtLimit(source)
    const session = new ClientSession(socket, quotas.connect(source), metrics, owner)
    session.isAboveLimit = isAboveLimit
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

  let hasSuccessor = false
  yield* background(
    "cluster view sender",
    Stream.runForEach(gameClient.cluster, (view) => {
      hasSuccessor = view.nodes.some(({ role, self }) => !self && (role === "peer" || view.servers === undefined))
      quotas.look(view.rooms)
      gate.review?.(sessions)
      return Effect.flatMap(welcomes.follow(view), (isNews) => {
        if (isNews) sessions.forEach(welcomeAgain)
        return cluster.publish(view)
      })
    })
  )
  yield* Effect.addFinalizer(() => {
    gameClient.runners?.leave()
    return handOver(sessions, hasSuccessor && activity?.isTab !== true)
  })

  return Sessions.of({
    invitation,
    isFull: (source = unnamedSource()) => quotas.whyFull(source) !== null,
    whyFull: quotas.whyFull,
    hasMargin: (source) => {
      const refusal = quotas.marginRefusal(source)
      if (refusal === "node") gameClient.runners?.refusedUnknown()
      return refusal === null
    },
    attach,
    runBots: bots.runBots,
    count: Effect.sync(() => sessions.size)
  })
})
