/**
 * `GameClient` for a thin client, which is not a node itself. It connects to one server of the cluster and, if that one
 * fails, to another with the same seat token. It learns from the servers which game they run.
 */
import { Context, Deferred, Effect, Layer, Random, type Scope, Stream } from "effect"
import { stripped } from "../../core/ClientValues.ts"
import * as PlayerKeys from "../../core/noise/PlayerKeys.ts"
import * as Session from "../../core/screen/State.ts"
import { step } from "../../core/screen/Step.ts"
import { confirm, renewing, type TokenStore } from "../../core/screen/TokenChain.ts"
import { viewCodec } from "../../core/screen/ViewCodec.ts"
import type { AnyGame } from "../../games/Game.ts"
import { protocolVersion } from "../../protocol/Discovery.ts"
import type { RoomId, SeatId } from "../../protocol/Ids.ts"
import type { PlayerKey } from "../../protocol/Invitation.ts"
import type { Cluster, Lost, ScreenMessage, Welcome } from "../../protocol/Session.ts"
import { guard } from "../../protocol/Validation.ts"
import { RoomView } from "../../protocol/View.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import type { Place } from "../../services/Discovery.ts"
import {
  ActionError,
  type Client,
  type ClusterView,
  GameClient,
  ModerationError,
  type Notice,
  SeatError,
  type ShownView
} from "../../services/GameClient.ts"
import { organ, runner } from "../../services/Organs.ts"
import { SecureRandom } from "../../services/SecureRandom.ts"
import { ServerList, ServerListError } from "../../services/ServerList.ts"
import { Subscribers } from "../queues/Subscribers.ts"
import * as DatagramsDgram from "../udp/DatagramsDgram.ts"
import * as UdpEndpoint from "../udp/UdpEndpoint.ts"
import { PendingActions } from "./PendingActions.ts"
import * as ServerSession from "./ServerSession.ts"
import { randomToken } from "./Tokens.ts"

/** How long a failed server is avoided while there are others, in milliseconds. */
const shunnedMs = 2_000
/** How often to check the server list while no server is available, in milliseconds. */
const lookAgainMs = 50
/** How long to wait for a room to open before asking again, in milliseconds. */
const openAgainMs = 500
const noticesMax = 64

export interface Options {
  /** The local IPv4 address to connect from, or `0.0.0.0` to let the system choose. */
  readonly address: string
  /** The games that this client can play, by name. */
  readonly games: Readonly<Record<string, AnyGame>>
  /**
   * Set this if the caller extrapolates between views with the game's `ahead` function. The server then skips views of
   * ticks that `ahead` predicts correctly, but still sends ten a second.
   * @default false
   */
  readonly foresees?: boolean | undefined
  /**
   * The key of a private cluster. The client then talks only to that cluster's servers, and only encrypted. Give the
   * same key to `ServerListUdp`.
   */
  readonly playerKey?: PlayerKey | undefined
}

const isView = guard(RoomView)

const nobody: ClusterView = { epoch: null, host: null, nodes: [], rooms: [], log: null, pages: [] }

const viewOf = ({ _tag: _, elsewhere, ...rest }: Cluster): ClusterView => ({ ...rest, pages: elsewhere })

/** The pending results of `take`: getting the seat, and losing it. */
interface Holder {
  readonly tokens: TokenStore | undefined
  readonly got: Deferred.Deferred<SeatId, SeatError>
  readonly gone: Deferred.Deferred<never, SeatError>
}

interface RemoteScreenDeps {
  readonly endpoint: UdpEndpoint.UdpEndpoint
  /** Called each time a server welcomes this client. */
  readonly told: (welcome: typeof Welcome.Type) => void
  readonly learn: (places: ReadonlyArray<Place>) => void
  readonly games: Options["games"]
  readonly inputRefused: (detail: string) => void
  /** A server runs an older version of the game. */
  readonly behind: (detail: string) => void
  /** A server runs a newer one. */
  readonly outdated: (detail: string) => void
}

/** Drives the pure client session and carries out its outputs. Synchronous. */
class RemoteScreen {
  readonly views = new Subscribers<ShownView>("views", 1, "sliding")
  readonly notices = new Subscribers<Notice>("notices", noticesMax, "sliding")
  readonly clusters = new Subscribers<ClusterView>("cluster view", 1, "sliding")
  readonly seats = new Subscribers<SeatId>("seats", 1, "sliding")
  readonly barWatchers = new Set<(error: SeatError) => void>()
  /** Final. */
  outdated: SeatError | null = null
  private readonly pending = new PendingActions()
  cluster = nobody
  session: Session.State
  server: ServerSession.ServerSession | null = null
  /** The current server's address. */
  private at: Place | null = null
  holder: Holder | null = null

  constructor(private readonly deps: RemoteScreenDeps, options: Pick<Session.Options, "foresees" | "sender">) {
    const versionOf = (game: string): number | undefined => deps.games[game]?.version
    this.session = Session.initial({ version: protocolVersion, versionOf, isView, ...options })
  }

  say(message: ScreenMessage): void {
    this.server?.send(message)
  }

  /** Queues an action of the player, or of a spectator with this name. */
  act(action: unknown, spectator?: string): Effect.Effect<void, ActionError> {
    const { Action: schema, actionBytesMax: bytesMax } = this.deps.games[this.session.node!.game]!
    if (this.outdated !== null) return new ActionError({ reason: "cancelled", detail: this.outdated.detail })
    return schema === undefined
      ? Effect.fail(new ActionError({ reason: "refused", detail: "This game has no actions." }))
      : this.pending.await((id) => this.put({ _tag: "action", id, action, schema, bytesMax, spectator }))
  }

  opened(server: ServerSession.ServerSession, at: Place): void {
    this.server = server
    this.at = at
    this.put({ _tag: "connected" })
  }

  put(input: Session.Input): void {
    const { endpoint } = this.deps
    const before = Session.wakeAtMs(this.session)
    const { outputs, state } = step(this.session, input, endpoint.nowMs())
    this.session = state
    for (const output of outputs) this.heed(output)
    const atMs = Session.wakeAtMs(state)
    if (atMs !== null && atMs !== before) endpoint.after(atMs - endpoint.nowMs(), () => this.put({ _tag: "wake" }))
  }

  private heed(output: Session.Output): void {
    const { room } = this.session
    const tokens = this.holder?.tokens
    switch (output._tag) {
      case "send":
        return this.say(tokens ? renewing(tokens, output.message, this.session.node, randomToken) : output.message)
      case "welcomed":
        return this.deps.told(output.node)
      case "stranger":
        return this.server?.close(`the server runs another game: ${output.game}`)
      case "behind":
        this.deps.behind(output.detail)
        return this.server?.close(output.detail)
      case "viewed":
        return this.views.publish(output.shown)
      case "seated":
        if (tokens !== undefined) confirm(tokens)
        if (this.holder !== null) Deferred.unsafeDone(this.holder.got, Effect.succeed(output.seat))
        return this.seats.publish(output.seat)
      case "refused":
        if (room !== null && output.reason === "ended") this.notices.publish({ room, ended: "rules" })
        if (room !== null && (output.reason === "closed" || output.reason === "expired")) {
          this.notices.publish({ room, ended: output.reason })
        }
        return this.refused(output)
      case "lost":
        if (room !== null) this.notices.publish({ room, lost: output.lost })
        return
      case "set-back":
        return this.setBack(output)
      case "action-settled":
        return this.pending.settle(output)
      case "passed":
        if (output.message._tag === "cluster") this.clustered(output.message)
        else if (output.message._tag === "host-changed") this.notices.publish(output.message)
        else if (output.message._tag === "input-refused") this.deps.inputRefused(output.message.detail)
    }
  }

  /** Reports a rollback that this client noticed itself, without a notice from a server. */
  private setBack({ shown: { epoch, view }, ticks }: Extract<Session.Output, { readonly _tag: "set-back" }>): void {
    const lost: Lost = { _tag: "lost", epoch, ticks, tickRate: this.session.node?.tickRate ?? 0, scores: [] }
    this.notices.publish({ room: view.room, lost })
  }

  private clustered(message: Cluster): void {
    this.cluster = viewOf(message)
    this.deps.learn(
      message.nodes.flatMap(({ address, clientPort, self }) =>
        // Use the address that was dialled: a server cannot know which of its addresses this client reaches.
        self ? this.at ?? [] : clientPort === null || address === "" ? [] : { address, port: clientPort }
      )
    )
    this.clusters.publish(this.cluster)
  }

  private refused({ detail, reason }: Extract<Session.Output, { readonly _tag: "refused" }>): void {
    const { holder } = this
    const error = new SeatError({ reason, ...(reason === "migration" && { explanation: detail }) })
    if (reason === "outdated") {
      this.outdated = error
      this.deps.outdated(detail)
      this.server?.close(detail)
    }
    if (reason === "outdated" || reason === "migration") this.barWatchers.forEach((watcher) => watcher(error))
    if (holder === null) return
    this.holder = null
    Deferred.unsafeDone(holder.got, error)
    Deferred.unsafeDone(holder.gone, error)
  }
}

/** Connects to a server, and to another whenever the connection ends. */
const serve = Effect.fnUntraced(function*(
  endpoint: UdpEndpoint.UdpEndpoint,
  screen: RemoteScreen
): Effect.fn.Return<never, never, ServerList> {
  const servers = yield* ServerList
  const shunned = new Map<string, number>()
  const nameOf = ({ address, port }: Place): string => `${address}:${port}`
  const isShunned = (place: Place): boolean => (shunned.get(nameOf(place)) ?? -Infinity) > endpoint.nowMs() - shunnedMs
  while (screen.outdated === null) {
    const all = yield* servers.places
    const good = all.filter((place) => !isShunned(place))
    const from = good.length > 0 ? good : all
    const place = from[yield* Random.nextIntBetween(0, Math.max(1, from.length))]
    if (place === undefined) {
      yield* Effect.sleep(lookAgainMs)
      continue
    }
    const wasShunned = isShunned(place)
    const why = yield* ServerSession.run(endpoint, place, {
      opened: (server) => screen.opened(server, place),
      holds: () => screen.session.views.base?.number ?? null,
      message: (message) => screen.put({ _tag: "received", message })
    })
    screen.server = null
    shunned.set(nameOf(place), endpoint.nowMs())
    yield* Effect.logDebug("server gone", { ...place, detail: why })
    if (wasShunned) yield* Effect.sleep(lookAgainMs)
  }
  return yield* Effect.never
})

/** Implements `GameClient.take` on the session. */
const take = (screen: RemoteScreen, { Input }: AnyGame): Client["take"] =>
  Effect.fnUntraced(function*(room, player) {
    if (screen.holder !== null) return yield* Effect.dieMessage("a remote client holds one seat at a time")
    if (screen.outdated !== null) return yield* screen.outdated
    const holder: Holder = {
      tokens: player.tokens,
      got: yield* Deferred.make<SeatId, SeatError>(),
      gone: yield* Deferred.make<never, SeatError>()
    }
    yield* Effect.acquireRelease(
      Effect.sync(() => {
        screen.holder = holder
        screen.put({ _tag: "enter", room, player })
      }),
      () =>
        Effect.sync(() => {
          if (screen.holder !== holder) return
          screen.holder = null
          if (screen.session.room !== null) screen.put({ _tag: "enter", room: screen.session.room, player: null })
        })
    )
    const seat = yield* Effect.interruptible(Deferred.await(holder.got))
    const unlessGone = (say: () => void): Effect.Effect<void> =>
      Effect.sync(() => {
        if (screen.holder === holder) say()
      })
    return {
      seat,
      seats: Stream.merge(
        screen.seats.stream(() => {
          const told = screen.session.seat?.held.seat ?? null
          return told === null ? [] : [told]
        }),
        Stream.fromEffect(Deferred.await(holder.gone)),
        { haltStrategy: "either" }
      ),
      within: ({ view }) => screen.holder === holder ? Session.seatIn(screen.session, view) : null,
      privateView: ({ own, view }) =>
        screen.holder === holder && own?.seat === Session.seatIn(screen.session, view) ? own.privateView : null,
      input: (inputs, ticks) =>
        unlessGone(() => {
          // A node drops the unknown fields of its own programs' inputs, but refuses those of a remote client.
          const [first, ...rest] = inputs.map(([number, input]) => [number, stripped(Input, input)] as const)
          const { shown } = screen.session.views
          if (first !== undefined && shown !== null) {
            screen.say({
              _tag: "inputs",
              epoch: shown.epoch,
              inputs: [first, ...rest],
              ...(ticks !== undefined && { ticks })
            })
          }
        }),
      action: (action) =>
        Effect.suspend(() =>
          screen.holder === holder
            ? screen.act(action)
            : new ActionError({
              reason: "cancelled",
              detail: "The action was not sent, because the player has no seat."
            })
        ),
      act: (act, ballot) => unlessGone(() => screen.say({ _tag: "act", act, ballot })),
      present: (isPresent) => unlessGone(() => screen.server?.hush(!isPresent)),
      leave: unlessGone(() => {
        screen.holder = null
        screen.put({ _tag: "leave" })
      })
    }
  })

const clientOf = (screen: RemoteScreen, game: AnyGame): Client => {
  const disputes = { count: 0 }
  const clusters = screen.clusters.stream(() => [screen.cluster])
  /** Enters a room and returns its latest view, if there is one yet. */
  const enter = (room: RoomId): ReadonlyArray<ShownView> => {
    if (room !== screen.session.room) screen.put({ _tag: "enter", room, player: null })
    return screen.session.views.shown === null ? [] : [screen.session.views.shown]
  }
  return {
    cluster: clusters,
    notices: screen.notices.stream(() => []),
    watch: (room) => Stream.filter(screen.views.stream(() => enter(room)), ({ view }) => view.room === room),
    follow: (room, listener) =>
      screen.views.listen(() => enter(room), (shown) => shown.view.room === room && listener(shown)),
    take: take(screen, game),
    barred: (room) =>
      Effect.async((resume) => {
        if (screen.outdated !== null) return resume(Effect.succeed(screen.outdated))
        const watcher = (error: SeatError): void => {
          if (error.reason !== "outdated" && screen.session.room !== room) return
          screen.barWatchers.delete(watcher)
          resume(Effect.succeed(error))
        }
        screen.barWatchers.add(watcher)
        return Effect.sync(() => screen.barWatchers.delete(watcher))
      }),
    spectatorAction: (room, name, action) =>
      Effect.suspend(() => {
        enter(room)
        return screen.act(action, name)
      }),
    open: (room, options) =>
      Effect.gen(function*() {
        while (!screen.cluster.rooms.some((known) => known.room === room)) {
          screen.say({ _tag: "open", room, options })
          const opened = Stream.filter(clusters, ({ rooms }) => rooms.some((known) => known.room === room))
          yield* Effect.timeoutOption(Stream.runHead(opened), openAgainMs)
        }
      }),
    moderate: () => new ModerationError({ detail: "Moderation is only possible on a node, not from a thin client." }),
    dispute: (room, seat, detail) =>
      Effect.suspend(() => {
        disputes.count++
        return Effect.logWarning(`seat ${seat} of room ${room} disputes its inputs: ${detail}`)
      }),
    disputed: Effect.sync(() => disputes.count)
  }
}

const make = Effect.fnUntraced(function*(
  endpoint: UdpEndpoint.UdpEndpoint,
  { foresees, games, playerKey }: Omit<Options, "address">
): Effect.fn.Return<{ readonly client: Client; readonly game: AnyGame }, ServerListError, Scope.Scope | ServerList> {
  const servers = yield* ServerList
  if (playerKey !== undefined) endpoint.seal(PlayerKeys.ofPlayer(playerKey, yield* SecureRandom))
  const playing = yield* Deferred.make<AnyGame, ServerListError>()
  const run = yield* runner("server list updates")
  const known = Object.values(games)
  const sender = known.some(({ Action }) => Action !== undefined) ? randomToken() : undefined
  let hasWarned = false
  const screen = new RemoteScreen({
    games,
    behind: (detail) => {
      if (!hasWarned) run(Effect.annotateLogs(Effect.logWarning("waiting for an updated server"), { detail }))
      hasWarned = true
    },
    outdated: (detail) => Deferred.unsafeDone(playing, new ServerListError({ detail })),
    inputRefused: (detail) => void run(Effect.annotateLogs(Effect.logWarning("input refused"), { detail })),
    endpoint,
    told: ({ accounts, game }) =>
      Deferred.unsafeDone(
        playing,
        accounts === true
          ? new ServerListError({
            detail: `The servers admit only players who have signed in. Use the app of ${game}.`
          })
          : Object.hasOwn(games, game)
          ? Effect.succeed(games[game]!)
          : new ServerListError({ detail: `The servers play ${game}, which this program does not know.` })
      ),
    learn: (places) => void run(servers.learn(places))
  }, { foresees, sender })
  yield* Effect.addFinalizer(() => Effect.sync(() => screen.put({ _tag: "close" })))
  yield* organ("server connection", serve(endpoint, screen))
  const game = yield* Deferred.await(playing)
  screen.put({ _tag: "reads", codec: viewCodec(game) })
  return { client: clientOf(screen, game), game }
})

/** Like `layer`, on any datagram network, such as a virtual one. `endpoint` is only used to dial. */
export const layerOn = (
  endpoint: Effect.Effect<UdpEndpoint.UdpEndpoint, ServerListError, Scope.Scope>,
  options: Omit<Options, "address">
): Layer.Layer<GameClient | CurrentGame, ServerListError, ServerList> =>
  Layer.scopedContext(Effect.gen(function*() {
    const { client, game } = yield* make(yield* endpoint, options)
    return Context.make(GameClient, client).pipe(Context.add(CurrentGame, game))
  }))

/**
 * Provides `GameClient` and `CurrentGame`. Building the layer waits, without a timeout, until a server has said which
 * game it runs. It passes over servers with an older version of the game, and fails at one with a newer version. A client watches one room and holds one seat at a time.
 *
 * @example
 * ```ts
 * const client = GameClientRemote.layer({ address: "0.0.0.0", games: { [MyGame.name]: MyGame } }).pipe(
 *   Layer.provide(ServerListUdp.layer({ address: "0.0.0.0", cluster: "lan" }))
 * )
 * ```
 */
export const layer = ({ address, ...options }: Options) =>
  layerOn(
    Effect.flatMap(DatagramsDgram.make, (datagrams) =>
      UdpEndpoint.make(datagrams, { address, port: 0, connected: false }))
      .pipe(
        Effect.mapError((error) =>
          new ServerListError({ detail: `Cannot bind a UDP port on ${address}: ${error.message}.` })
        )
      ),
    options
  )
