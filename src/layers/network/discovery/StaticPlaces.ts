/**
 * Parses and resolves addresses given by the user, for routed networks and containers that broadcast does not reach.
 */
import { Effect, Random, type Stream } from "effect"
import { lookup } from "node:dns/promises"
import { isIP } from "node:net"
import type { Place } from "../../../services/Discovery.ts"
import { whileIdle } from "../../../services/node/Activity.ts"
import { DetailedError } from "../../../services/node/DetailedError.ts"
import { repeatedly } from "../../../services/node/Supervisor.ts"
import * as Producers from "../queues/Producers.ts"

/** The maximum number of entries in a list, and of addresses used for one name. */
export const placesMax = 64
/** How much longer an idle cluster waits between lookups. */
const idleMs = 6_000

/** An address is malformed, or there are too many. `detail` says what is wrong. */
export class PlaceError extends DetailedError<PlaceError>()("PlaceError", {}) {}

export interface HostPort {
  readonly host: string
  /** Null for the default port. */
  readonly port: number | null
}

/**
 * Parses `HOST:PORT` or `HOST`, or returns null. A host is a name or an IP address. An IPv6 address needs brackets if a
 * port follows.
 */
export const parse = (place: string): HostPort | null => {
  const text = place.trim()
  if (isIP(text) === 6) return { host: text, port: null }
  const match = /^(?:\[([\da-fA-F.:]+)\]|([A-Za-z0-9](?:[A-Za-z0-9._-]{0,252})))(?::(\d{1,5}))?$/.exec(text)
  const [, six, name, digits] = match ?? []
  const host = six ?? name
  if (host === undefined || (six !== undefined && isIP(six) !== 6)) return null
  if (digits === undefined) return { host, port: null }
  const port = Number(digits)
  return port >= 1 && port <= 65535 ? { host, port } : null
}

/** Like `parse`, but also returns null for a wildcard address, which cannot be dialled, and for a bare port. */
export const parseReachable = (place: string): HostPort | null => {
  const parsed = parse(place)
  return parsed === null || /^(?:[0.:]+|\d+)$|%/.test(parsed.host) ? null : parsed
}

const parseAll = (places: ReadonlyArray<string>): Effect.Effect<ReadonlyArray<HostPort>, PlaceError> => {
  const parsed: Array<HostPort> = []
  for (const each of places) {
    const place = parse(each)
    if (place === null) {
      const detail = `${JSON.stringify(each)} is not a valid address. Write HOST:PORT, such as 192.168.1.20:43234.`
      return Effect.fail(new PlaceError({ detail }))
    }
    parsed.push(place)
  }
  if (parsed.length > placesMax) {
    return Effect.fail(new PlaceError({ detail: `Too many addresses: the limit is ${placesMax}.` }))
  }
  return Effect.succeed(parsed)
}

/**
 * Resolves a name to its IPv4 addresses, or else its IPv6 ones. A failed lookup returns none, since it may succeed
 * later.
 */
export const resolve = ({ host, port }: HostPort, usualPort: number): Effect.Effect<ReadonlyArray<Place>> =>
  isIP(host) !== 0 ?
    Effect.succeed([{ address: host, port: port ?? usualPort }]) :
    Effect.tryPromise(() => lookup(host, { all: true })).pipe(
      Effect.map((found) => {
        const four = found.filter(({ family }) => family === 4)
        return (four.length > 0 ? four : found).slice(0, placesMax).map(({ address }): Place => ({
          address,
          port: port ?? usualPort
        }))
      }),
      Effect.catchAll((error) =>
        Effect.as(Effect.logDebug("name not resolved", { host, detail: String(error.cause) }), [])
      )
    )

interface StreamOptions {
  readonly everyMs: number
  readonly usualPort: number
  /** Called with the result of each lookup. */
  readonly resolved?: (given: string, places: ReadonlyArray<Place>) => void
}

/** Emits the addresses immediately and then about every `everyMs`, resolving names again each time. */
export const stream = (
  given: ReadonlyArray<string>,
  { everyMs, resolved, usualPort }: StreamOptions
): Effect.Effect<Stream.Stream<Place>, PlaceError> =>
  Effect.map(parseAll(given), (places) => {
    const entries = places.map((place, at) => ({
      isName: isIP(place.host) === 0,
      find: Effect.tap(resolve(place, usualPort), (found) => resolved?.(given[at]!, found))
    }))
    // Each name has its own fiber, so that a slow lookup does not delay the others.
    const groups = [
      entries.filter(({ isName }) => !isName),
      ...entries.filter(({ isName }) => isName).map((one) => [one])
    ]
    const pause = Effect.flatMap(Random.nextRange(0.8 * everyMs, 1.2 * everyMs), Effect.sleep)
    return Producers.toStream(
      groups.filter((group) => group.length > 0).map((group): Producers.Producer<Place> => (emit) =>
        whileIdle(idleMs).pipe(
          Effect.zipRight(Effect.forEach(group, ({ find }) => find)),
          Effect.flatMap((found) => emit(found.flat())),
          Effect.zipRight(pause),
          repeatedly
        )
      )
    )
  })
