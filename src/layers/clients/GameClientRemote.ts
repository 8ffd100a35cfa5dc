/**
 * `GameClient` for a thin client, which is not a node itself. It connects to one server of the cluster and, if that one
 * fails, to another with the same seat token. It learns from the servers which game they run.
 */
import { Context, Deferred, Effect, Layer, type Scope } from "effect"
import { viewCodec } from "../../core/client/session/ViewCodec.ts"
import * as PlayerKeys from "../../core/network/noise/PlayerKeys.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { PlayerKey } from "../../protocol/Invitation.ts"
import { type Client, GameClient } from "../../services/clients/GameClient.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { SecureRandom } from "../../services/network/SecureRandom.ts"
import { ServerList, ServerListError } from "../../services/network/ServerList.ts"
import { organ, runner } from "../../services/node/Organs.ts"
import type * as UdpEndpoint from "../udp/UdpEndpoint.ts"
import { clientOf } from "./OverSession.ts"
import * as ServerConnection from "./ServerConnection.ts"
import { SessionDriver } from "./SessionDriver.ts"
import { randomToken } from "./Tokens.ts"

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
  const known = Object.values(games)
  const sender = known.some(({ Action }) => Action !== undefined) ? randomToken() : undefined
  let hasWarned = false
  const clock = yield* Effect.clock
  const driver = new SessionDriver({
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
  }, { foresees, sender })
  yield* Effect.addFinalizer(() => Effect.sync(() => driver.put({ _tag: "close" })))
  yield* organ("server connection", ServerConnection.maintain(endpoint, driver))
  const game = yield* Deferred.await(playing)
  driver.put({ _tag: "reads", codec: viewCodec(game) })
  return { client: clientOf(driver, game), game }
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
