/**
 * `GameClient` for a thin client, which is not a node itself. It connects to one server of the cluster and, if that one
 * fails, to another with the same seat token. It learns from the servers which game they run.
 */
import { Clock, Context, Deferred, Effect, Layer, type Scope, Stream } from "effect"
import { playedOf } from "../../core/client/session/Positions.ts"
import * as Session from "../../core/client/session/State.ts"
import { viewCodec } from "../../core/client/session/ViewCodec.ts"
import { stripped } from "../../core/data/ClientValues.ts"
import * as PlayerKeys from "../../core/network/noise/PlayerKeys.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { RoomId, SeatId } from "../../protocol/Ids.ts"
import type { PlayerKey } from "../../protocol/Invitation.ts"
import {
  ActionError,
  type Client,
  GameClient,
  type HeldSeat,
  ModerationError,
  type SeatError,
  type ShownView
} from "../../services/clients/GameClient.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { SecureRandom } from "../../services/network/SecureRandom.ts"
import { ServerList, ServerListError } from "../../services/network/ServerList.ts"
import { runner, supervised } from "../../services/node/Supervisor.ts"
import type * as UdpEndpoint from "../network/udp/UdpEndpoint.ts"
import * as ServerConnection from "./ServerConnection.ts"
import { type Holder, SessionDriver } from "./SessionDriver.ts"
import { randomToken } from "./Tokens.ts"

/** How long to wait for a room to open before asking again, in milliseconds. */
const openAgainMs = 500

/** Implements `GameClient.take` on the session. */
const takeOverSession = (driver: SessionDriver, { Input }: AnyGame): Client["take"] =>
  Effect.fnUntraced(function*(room, player) {
    if (driver.holder !== null) return yield* Effect.dieMessage("a remote client holds one seat at a time")
    if (driver.outdated !== null) return yield* driver.outdated
    const played = playedOf(player.positions?.read() ?? null, yield* Clock.currentTimeMillis)
    const holder: Holder = {
      tokens: player.tokens,
      positions: player.positions,
      got: yield* Deferred.make<SeatId, SeatError>(),
      gone: yield* Deferred.make<never, SeatError>()
    }
    yield* Effect.acquireRelease(
      Effect.sync(() => {
        driver.holder = holder
        driver.put({ _tag: "enter", room, player, played })
      }),
      () =>
        Effect.sync(() => {
          if (driver.holder !== holder) return
          driver.holder = null
          if (driver.session.room !== null) driver.put({ _tag: "enter", room: driver.session.room, player: null })
        })
    )
    const seat = yield* Effect.interruptible(Deferred.await(holder.got))
    const unlessGone = (run: () => void): Effect.Effect<void> =>
      Effect.sync(() => {
        if (driver.holder === holder) run()
      })
    const ownIn: HeldSeat["own"] = ({ own, view }) =>
      driver.holder === holder && own?.seat === Session.seatIn(driver.session, view) ? own : null
    return {
      seat,
      seats: Stream.merge(
        driver.seats.stream(() => {
          const held = driver.session.seat?.held.seat ?? null
          return held === null ? [] : [held]
        }),
        Stream.fromEffect(Deferred.await(holder.gone)),
        { haltStrategy: "either" }
      ),
      within: ({ view }) => driver.holder === holder ? Session.seatIn(driver.session, view) : null,
      own: ownIn,
      privateView: (shown) => ownIn(shown)?.privateView ?? null,
      input: (inputs, ticks) =>
        unlessGone(() => {
          // A node drops the unknown fields of its own programs' inputs, but refuses those of a remote client.
          const [first, ...rest] = inputs.map(([number, input]) => [number, stripped(Input, input)] as const)
          const { shown } = driver.session.views
          if (first !== undefined && shown !== null) {
            driver.send({
              _tag: "inputs",
              epoch: shown.epoch,
              inputs: [first, ...rest],
              ...(ticks !== undefined && { ticks })
            })
          }
        }),
      action: (action, seen) =>
        Effect.suspend(() =>
          driver.holder === holder
            ? driver.act(action, undefined, seen)
            : new ActionError({
              reason: "cancelled",
              detail: "The action was not sent, because the player has no seat."
            })
        ),
      act: (act, ballot) => unlessGone(() => driver.send({ _tag: "act", act, ballot })),
      present: (isPresent) => unlessGone(() => driver.server?.hush(!isPresent)),
      leave: unlessGone(() => {
        driver.holder = null
        driver.put({ _tag: "leave" })
      })
    }
  })

/** `GameClient` on top of a thin client's session. */
const clientOverSession = (driver: SessionDriver, game: AnyGame): Client => {
  const disputes = { count: 0 }
  const clusters = driver.clusters.stream(() => [driver.cluster])
  /** Enters a room and returns its latest view, if there is one yet. */
  const enter = (room: RoomId): ReadonlyArray<ShownView> => {
    if (room !== driver.session.room) driver.put({ _tag: "enter", room, player: null })
    return driver.session.views.shown === null ? [] : [driver.session.views.shown]
  }
  return {
    cluster: clusters,
    notices: driver.notices.stream(() => []),
    watch: (room) => Stream.filter(driver.views.stream(() => enter(room)), ({ view }) => view.room === room),
    follow: Effect.fnUntraced(function*(room, listener, onFault) {
      yield* driver.views.listen(() => enter(room), (shown) => shown.view.room === room && listener(shown))
      const present = () => driver.fault === null ? [] : [driver.fault]
      yield* driver.faults.listen(present, (fault) => driver.session.room === room && onFault?.(fault))
    }),
    take: takeOverSession(driver, game),
    barred: (room) =>
      Effect.async((resume) => {
        if (driver.outdated !== null) return resume(Effect.succeed(driver.outdated))
        const watcher = (error: SeatError): void => {
          if (error.reason !== "outdated" && driver.session.room !== room) return
          driver.barWatchers.delete(watcher)
          resume(Effect.succeed(error))
        }
        driver.barWatchers.add(watcher)
        return Effect.sync(() => driver.barWatchers.delete(watcher))
      }),
    restart: (room) =>
      Effect.sync(() => {
        if (room === driver.session.room) driver.send({ _tag: "restart" })
      }),
    spectatorAction: (room, name, action) =>
      Effect.suspend(() => {
        enter(room)
        return driver.act(action, name)
      }),
    open: (room, options) =>
      Effect.gen(function*() {
        while (!driver.cluster.rooms.some((known) => known.room === room)) {
          driver.send({ _tag: "open", room, options })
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

const make = Effect.fnUntraced(function*(
  endpoint: UdpEndpoint.UdpEndpoint,
  { foresees, games, playerKey }: Omit<Options, "address">
): Effect.fn.Return<{ readonly client: Client; readonly game: AnyGame }, ServerListError, Scope.Scope | ServerList> {
  const servers = yield* ServerList
  if (playerKey !== undefined) endpoint.seal(PlayerKeys.ofPlayer(playerKey, yield* SecureRandom))
  const playing = yield* Deferred.make<AnyGame, ServerListError>()
  const run = yield* runner("server list updates")
  let hasWarned = false
  const clock = yield* Effect.clock
  const driver = new SessionDriver(
    {
      dateMs: () => clock.unsafeCurrentTimeMillis(),
      games,
      behind: (detail) => {
        if (!hasWarned) run(Effect.annotateLogs(Effect.logWarning("waiting for an updated server"), { detail }))
        hasWarned = true
      },
      outdated: (detail) => Deferred.unsafeDone(playing, new ServerListError({ detail })),
      inputRefused: (detail) => void run(Effect.annotateLogs(Effect.logWarning("input refused"), { detail })),
      diverged: (detail) => void run(Effect.annotateLogs(Effect.logWarning("rules diverged"), { detail })),
      endpoint,
      welcomed: ({ accounts, game }) =>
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
    },
    { foresees, sender: randomToken() }
  )
  yield* Effect.addFinalizer(() => Effect.sync(() => driver.put({ _tag: "close" })))
  yield* supervised("server connection", ServerConnection.maintain(endpoint, driver))
  const game = yield* Deferred.await(playing)
  driver.put({ _tag: "reads", codec: viewCodec(game) })
  return { client: clientOverSession(driver, game), game }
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
 * game it runs. It passes over servers with an older version of the game, and fails at one with a newer
 * version. A client watches one room and holds one seat at a time.
 *
 * @example
 * ```ts
 * const client = GameClientRemote.layer({ address: "0.0.0.0", games: { [MyGame.name]: MyGame } }).pipe(
 *   Layer.provide(ServerListUdp.layer({ address: "0.0.0.0", cluster: "lan" }))
 * )
 * ```
 */
export const layer = ({ address, ...options }: Options) => layerOn(ServerConnection.endpointAt(address), options)
