/** Asks a cluster's servers for their listed rooms. It needs no copy of their game, because it enters no room. */
import { Deferred, Effect } from "effect"
import * as PlayerKeys from "../../core/network/noise/PlayerKeys.ts"
import type { PlayerKey } from "../../protocol/Invitation.ts"
import type { RoomSummary, Welcome } from "../../protocol/Session.ts"
import { SecureRandom } from "../../services/network/SecureRandom.ts"
import { type ServerList, ServerListError } from "../../services/network/ServerList.ts"
import { supervised } from "../../services/node/Supervisor.ts"
import * as ServerConnection from "./ServerConnection.ts"
import { SessionDriver } from "./SessionDriver.ts"
import { randomToken } from "./Tokens.ts"

export interface ServerRooms {
  readonly game: string
  /** Null if the servers show their rooms only to players who have signed in. */
  readonly rooms: ReadonlyArray<RoomSummary> | null
}

const checkEveryMs = 20
const ignore = (): void => {}

/** Waits, without a timeout, for a server that knows a host. Fails at a server with another protocol version. */
export const ask = (address: string, playerKey?: PlayerKey): Effect.Effect<ServerRooms, ServerListError, ServerList> =>
  Effect.scoped(Effect.gen(function*() {
    const endpoint = yield* ServerConnection.endpointAt(address)
    const clock = yield* Effect.clock
    if (playerKey !== undefined) endpoint.seal(PlayerKeys.ofPlayer(playerKey, yield* SecureRandom))
    const welcome = yield* Deferred.make<typeof Welcome.Type, ServerListError>()
    const fail = (detail: string): void => Deferred.unsafeDone(welcome, new ServerListError({ detail }))
    const driver = new SessionDriver(
      {
        endpoint,
        dateMs: () => clock.unsafeCurrentTimeMillis(),
        games: {},
        welcomed: (message) => Deferred.unsafeDone(welcome, Effect.succeed(message)),
        behind: fail,
        outdated: fail,
        inputRefused: ignore,
        learn: ignore
      },
      { sender: randomToken() }
    )
    yield* supervised("server connection", ServerConnection.maintain(endpoint, driver))
    const { accounts, game } = yield* welcome
    if (accounts === true) return { game, rooms: null }
    while (driver.cluster.host === null) yield* Effect.sleep(checkEveryMs)
    return { game, rooms: driver.cluster.rooms }
  }))
