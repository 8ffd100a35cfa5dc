/** Keeps a thin client connected to one of a cluster's servers. */
import { Effect, Random, type Scope } from "effect"
import type { Place } from "../../services/Discovery.ts"
import { ServerList, ServerListError } from "../../services/network/ServerList.ts"
import * as DatagramsDgram from "../network/udp/DatagramsDgram.ts"
import * as UdpEndpoint from "../network/udp/UdpEndpoint.ts"
import * as ServerSession from "./ServerSession.ts"
import type { SessionDriver } from "./SessionDriver.ts"

/** How long a failed server is avoided while there are others, in milliseconds. */
const avoidMs = 2_000
/** How often to check the server list while no server is available, in milliseconds. */
const lookAgainMs = 50

export const endpointAt = (address: string): Effect.Effect<UdpEndpoint.UdpEndpoint, ServerListError, Scope.Scope> =>
  DatagramsDgram.make.pipe(
    Effect.flatMap((datagrams) => UdpEndpoint.make(datagrams, { address, port: 0, connected: false })),
    Effect.mapError((error) =>
      new ServerListError({ detail: `Cannot bind a UDP port on ${address}: ${error.message}.` })
    )
  )

/** Connects to a server, and to another whenever the connection ends. */
export const maintain = Effect.fnUntraced(function*(
  endpoint: UdpEndpoint.UdpEndpoint,
  driver: SessionDriver
): Effect.fn.Return<never, never, ServerList> {
  const servers = yield* ServerList
  const failedAtMs = new Map<string, number>()
  const nameOf = ({ address, port }: Place): string => `${address}:${port}`
  const isAvoided = (place: Place): boolean => (failedAtMs.get(nameOf(place)) ?? -Infinity) > endpoint.nowMs() - avoidMs
  while (driver.outdated === null) {
    const all = yield* servers.places
    const good = all.filter((place) => !isAvoided(place))
    const from = good.length > 0 ? good : all
    const place = from[yield* Random.nextIntBetween(0, Math.max(1, from.length))]
    if (place === undefined) {
      yield* Effect.sleep(lookAgainMs)
      continue
    }
    const wasAvoided = isAvoided(place)
    const why = yield* ServerSession.run(endpoint, place, {
      opened: (server) => driver.opened(server, place),
      holds: () => driver.session.views.base?.number ?? null,
      message: (message) => driver.put({ _tag: "received", message })
    })
    driver.server = null
    failedAtMs.set(nameOf(place), endpoint.nowMs())
    yield* Effect.logDebug("server gone", { ...place, detail: why })
    if (wasAvoided) yield* Effect.sleep(lookAgainMs)
  }
  return yield* Effect.never
})
