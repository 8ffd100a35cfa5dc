/**
 * Parses and resolves addresses given by the user, for routed networks and containers that broadcast does not reach.
 */
import { Effect, Schedule, Stream } from "effect"
import { lookup } from "node:dns/promises"
import { isIPv6 } from "node:net"
import { whileIdle } from "../../services/Activity.ts"
import type { Place } from "../../services/Discovery.ts"
import { Told } from "../../services/Told.ts"

/** The maximum number of entries in a list, and of addresses used for one name. */
export const placesMax = 64
/** How much longer an idle cluster waits between lookups. */
const idleMs = 6_000

/** An address is malformed, or there are too many. `detail` says what is wrong. */
export class PlaceError extends Told<PlaceError>()("PlaceError", {}) {}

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
  if (isIPv6(text)) return { host: text, port: null }
  const match = /^(?:\[([\da-fA-F.:]+)\]|([A-Za-z0-9](?:[A-Za-z0-9._-]{0,252})))(?::(\d{1,5}))?$/.exec(text)
  const [, six, name, digits] = match ?? []
  const host = six ?? name
  if (host === undefined || (six !== undefined && !isIPv6(six))) return null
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
  Effect.map(
    parseAll(given),
    (places) =>
      // Each entry has its own stream, so that a slow lookup does not delay the others.
      Stream.mergeAll(
        places.map((place, at) =>
          Stream.repeatEffectWithSchedule(
            whileIdle(idleMs).pipe(
              Effect.zipRight(resolve(place, usualPort)),
              Effect.tap((found) => resolved?.(given[at]!, found))
            ),
            Schedule.jittered(Schedule.spaced(everyMs))
          )
        ),
        { concurrency: "unbounded" }
      ).pipe(Stream.flattenIterables)
  )
