/**
 * Discovery from a fixed list of addresses, for networks that broadcast does not reach.
 *
 * A node only learns who is at such an address by dialling it, so it dials regardless of id order. If that creates two
 * connections between the same nodes, the links layer keeps one.
 */
import { Effect, Layer, Stream } from "effect"
import { usualPorts } from "../../../protocol/Ports.ts"
import { Discovery, DiscoveryError, type DiscoveryService, type Place } from "../../../services/Discovery.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import * as Producers from "../queues/Producers.ts"
import type * as DiscoveryCore from "./DiscoveryCore.ts"
import * as DiscoveryUdp from "./DiscoveryUdp.ts"
import * as StaticPlaces from "./StaticPlaces.ts"

export interface Options {
  /** The addresses of other nodes, each as `HOST:PORT` or `HOST`. A host is a DNS name or an IP address. */
  readonly peers: ReadonlyArray<string>
  /**
   * The port for entries that have none.
   * @default usualPorts.linksTcp
   */
  readonly usualPort?: number | undefined
}

/** Adds the static addresses to another discovery service. */
const withPlaces = Effect.fnUntraced(
  function*(service: DiscoveryService, { peers, usualPort = usualPorts.linksTcp }: Options) {
    const { announceEveryMs } = yield* ClusterConfig
    const latest = new Map<string, ReadonlyArray<Place | null>>(peers.map((given) => [given, [null]]))
    const resolved = (given: string, found: ReadonlyArray<Place>): void =>
      void latest.set(given, found.length > 0 ? found : [null])
    const listed = () => [...latest].flatMap(([given, found]) => found.map((place) => ({ given, place })))
    const places = yield* Effect.mapError(
      StaticPlaces.stream(peers, { everyMs: announceEveryMs, resolved, usualPort }),
      ({ detail }) => new DiscoveryError({ reason: "address", detail })
    )
    return { ...service, listed, places: Producers.toStream([service.places, places].map(Producers.fromStream)) }
  }
)

const alone: DiscoveryService = {
  announce: () => Effect.void,
  announcements: Stream.never,
  places: Stream.empty,
  otherGames: Effect.succeed([]),
  rejected: Effect.succeed(0)
}

/**
 * Provides `Discovery` from static addresses only, without broadcasting. Fails with `DiscoveryError` if an address is
 * malformed.
 *
 * @example
 * ```ts
 * const discovery = DiscoveryStatic.layer({ peers: ["10.0.0.2", "node-3.example:43234"] })
 * ```
 */
export const layer = (options: Options): Layer.Layer<Discovery, DiscoveryError, ClusterConfig> =>
  Layer.effect(Discovery, withPlaces(alone, options))

/** Provides `Discovery` from both UDP broadcast and static addresses. */
export const layerWithUdp = (
  options: Options & DiscoveryUdp.Options
): Layer.Layer<Discovery, DiscoveryError, DiscoveryCore.Needs> =>
  Layer.effect(Discovery, Effect.flatMap(Discovery, (service) => withPlaces(service, options))).pipe(
    Layer.provide(DiscoveryUdp.layer(options))
  )
