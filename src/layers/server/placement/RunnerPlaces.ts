/** Where a runner is reached. */
import { Effect } from "effect"
import { isIP } from "node:net"
import type { AdvertisedPlace } from "../../../protocol/Registry.ts"
import { DiscoveryError, type Place } from "../../../services/Discovery.ts"
import * as StaticPlaces from "../../network/discovery/StaticPlaces.ts"
import { addressesOf, withPort } from "../../network/sockets/Networks.ts"

export const textOf = ({ address, host, port }: AdvertisedPlace): string => withPort(host ?? address, port)

/** Replaces the wildcard address with this machine's first one. */
export const localOf = ({ address, port }: Place): Place => ({ address: addressesOf(address)[0], port })

/** The place that a runner gives to the others. They resolve a name themselves, so it need not resolve yet. */
export const advertised = Effect.fnUntraced(
  function*(bound: Place, given: string | undefined): Effect.fn.Return<AdvertisedPlace, DiscoveryError> {
    if (given === undefined) return localOf(bound)
    const parsed = StaticPlaces.parseReachable(given)
    if (parsed === null) {
      const detail = `Cannot advertise ${
        JSON.stringify(given)
      }. Give the HOST or HOST:PORT at which others reach this runner.`
      return yield* new DiscoveryError({ reason: "address", detail })
    }
    const { host } = parsed
    const port = parsed.port ?? bound.port
    if (isIP(host) !== 0) return { address: host, port }
    const [found] = yield* StaticPlaces.resolve(parsed, port)
    if (found === undefined) {
      yield* Effect.annotateLogs(Effect.logWarning("The advertised name does not resolve yet."), { host })
    }
    return { address: (found ?? localOf(bound)).address, port, host }
  }
)
