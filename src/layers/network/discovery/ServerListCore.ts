/** Finds servers over any medium that can broadcast: decides when to search and which servers to remember. */
import { Effect, Schedule } from "effect"
import { type Limits, SourceTable } from "../../../core/network/admission/SourceTable.ts"
import type { Mac } from "../../../core/network/udp/AddressValidation.ts"
import { announcementBytesMax, protocolVersion, type Seek } from "../../../protocol/Discovery.ts"
import type { PlayerKey } from "../../../protocol/Invitation.ts"
import type { Place } from "../../../services/Discovery.ts"
import { SecureRandom } from "../../../services/network/SecureRandom.ts"
import type { Servers } from "../../../services/network/ServerList.ts"
import { periodic } from "../../../services/node/Supervisor.ts"
import { AddressProofs, type Source } from "./AddressProofs.ts"
import * as DiscoveryTable from "./DiscoveryTable.ts"
import * as SealedCalls from "./SealedCalls.ts"

/** Limits on the server table, and how long an entry lasts without being refreshed. */
const limits: Limits = { proven: { all: 128, each: 64 }, unproven: { all: 64, each: 8 }, keptMs: 5_000 }
/** Addresses from the connected server and from the user count as proven. Each of the two has its own quota. */
type TrustedSource = "a server" | "a person"
/** The interval between searches after the initial burst, in milliseconds. */
export const everyMs = 1_000
const asking = Schedule.fromDelays(0, 50, 100, 250).pipe(Schedule.andThen(Schedule.spaced(everyMs)))

/** Builds a search request, padded to the maximum size because servers never send an answer longer than the request. */
const question = (cluster: string): Uint8Array => {
  const seek: Seek = { hostless: protocolVersion, kind: "seek", cluster, pad: "" }
  const length = DiscoveryTable.encode(seek).length
  return DiscoveryTable.encode({ ...seek, pad: ".".repeat(announcementBytesMax - length) })
}

/** Searches periodically until the scope closes. `mac` must have a secret key. `playerKey` finds a private cluster. */
export const make = Effect.fnUntraced(
  function*(cluster: string, mac: Mac, ask: (question: Uint8Array) => void, playerKey?: PlayerKey) {
    const { open, seal } = SealedCalls.ofClient(playerKey, yield* SecureRandom)
    const clock = yield* Effect.clock
    const nowMs = () => clock.unsafeCurrentTimeMillis()
    const known = new SourceTable<Place>(limits)
    const proofs = new AddressProofs(mac)
    const nameOf = ({ address, port }: Place): string => `${address}:${port}`
    const learn = (source: TrustedSource, place: Place): void =>
      void known.hear(source, nameOf(place), true, nowMs(), () => place)
    const asked = question(cluster)
    yield* periodic("server search", asking, Effect.sync(() => ask(seal(asked))))
    const service: Servers = {
      // Source addresses can be forged, so unproven servers are listed only when there is no proven one.
      places: Effect.sync(() => {
        const proven = known.values(nowMs(), true)
        const places = new Map<string, Place>()
        for (const place of proven.length > 0 ? proven : known.values(nowMs())) {
          places.delete(nameOf(place))
          places.set(nameOf(place), place)
        }
        return Array.from(places.values())
      }),
      learn: (places) => Effect.sync(() => places.forEach((place) => learn("a server", place)))
    }
    return {
      service,
      /** Adds an address that the user gave. */
      given: (place: Place) => learn("a person", place),
      /** Handles any received datagram. `reply` sends to its source; pass null if sources cannot be forged. */
      receive: (datagram: Uint8Array, source: Source, reply: ((question: Uint8Array) => void) | null): void => {
        const opened = open(datagram)
        const call = opened && DiscoveryTable.decode(opened)
        if (call === null || call.kind === "seek" || call.kind === "prove") return
        if (call.cluster !== cluster || call.clientPort === null) return
        const place: Place = { address: source.address, port: call.clientPort }
        const isProven = reply === null || proofs.check(source, call.proof, nowMs())
        known.hear(source.address, nameOf(place), isProven, nowMs(), () => place)
        const question = isProven ? null : proofs.question(source, nowMs())
        if (question !== null) reply?.(seal(DiscoveryTable.encode(question)))
      }
    }
  }
)
