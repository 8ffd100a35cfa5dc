/** Where a runner is reached, and where the runners in its `--storage` list are. */
import { Effect } from "effect"
import { createHash } from "node:crypto"
import { isIP } from "node:net"
import type { Entry } from "../../core/cluster/voters/Listed.ts"
import { PeerId } from "../../protocol/Ids.ts"
import { usualPorts } from "../../protocol/Ports.ts"
import type { AdvertisedPlace } from "../../protocol/Registry.ts"
import { DiscoveryError, type Place } from "../../services/Discovery.ts"
import { paced } from "../../services/node/Activity.ts"
import { supervised } from "../../services/node/Supervisor.ts"
import * as StaticPlaces from "../network/discovery/StaticPlaces.ts"
import { addressesOf, withPort } from "../network/sockets/Networks.ts"

const resolveEveryMs = 500
const resolveIdleEveryMs = 6_000

export const textOf = ({ address, host, port }: AdvertisedPlace): string => withPort(host ?? address, port)

/** With Raft storage, links are named after addresses, because founders only know each other's addresses. */
export const idAt = (place: AdvertisedPlace): PeerId =>
  PeerId.make(
    createHash("sha256").update(textOf(place)).digest("hex").replace(
      /^(.{8})(.{4})(.{4})(.{4})(.{12}).*/,
      "$1-$2-$3-$4-$5"
    )
  )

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

/** Keeps resolving these `HOST:PORT` texts until the scope closes. Returns a function that gives the latest results. */
export const watch = Effect.fnUntraced(function*(list: ReadonlyArray<string>) {
  const entries = new Map<string, Entry>()
  for (const parsed of list.flatMap((text) => StaticPlaces.parse(text) ?? [])) {
    const port = parsed.port ?? usualPorts.linksTcp
    const listedAs = withPort(parsed.host, port)
    const set = (place: Place | null) => entries.set(listedAs, { listedAs, place, peerId: place && idAt(place) })
    const isName = isIP(parsed.host) === 0
    set(isName ? null : { address: parsed.host, port })
    // A name with several addresses may return them in another order each time.
    const update = Effect.map(StaticPlaces.resolve(parsed, port), (found) => {
      const { place } = entries.get(listedAs)!
      set(found.find(({ address }) => address === place?.address) ?? found[0] ?? place)
    })
    if (isName) {
      yield* supervised("name resolver", Effect.zipRight(update, paced(resolveEveryMs, resolveIdleEveryMs, update)))
    }
  }
  return (): ReadonlyArray<Entry> => [...entries.values()]
})
