/** Looking for servers over any carrier that can send a datagram to all of them: when to ask, and whom to remember. */
import { Effect, Schedule } from "effect"
import { type Limits, SourceTable } from "../../core/admission/SourceTable.ts"
import type { Mac } from "../../core/udp/AddressValidation.ts"
import { announcementBytesMax, protocolVersion, type Seek } from "../../protocol/Discovery.ts"
import type { Place } from "../../services/Discovery.ts"
import { periodic } from "../../services/Organs.ts"
import type { Servers } from "../../services/ServerList.ts"
import { AddressProofs, type Source } from "./AddressProofs.ts"
import * as DiscoveryTable from "./DiscoveryTable.ts"

/** Servers, each by its place; how long one is known that nobody tells of any more, in milliseconds. */
const limits: Limits = { proven: { all: 128, each: 64 }, unproven: { all: 64, each: 8 }, keptMs: 5_000 }
/** What is said by a server that this program plays at, and by who started it, counts as proven, each for itself. */
type Teller = "a server" | "a person"
/** When it is asked first, and how often then, in milliseconds. */
export const everyMs = 1_000
const asking = Schedule.fromDelays(0, 50, 100, 250).pipe(Schedule.andThen(Schedule.spaced(everyMs)))

/** As long as any answer, so that one is given. */
const question = (cluster: string): Uint8Array => {
  const seek: Seek = { hostless: protocolVersion, kind: "seek", cluster, pad: "" }
  const length = DiscoveryTable.encode(seek).length
  return DiscoveryTable.encode({ ...seek, pad: ".".repeat(announcementBytesMax - length) })
}

/** Asks on and on, while in scope. `mac`: with a key that nobody else has. */
export const make = Effect.fnUntraced(function*(cluster: string, mac: Mac, ask: (question: Uint8Array) => void) {
  const clock = yield* Effect.clock
  const nowMs = () => clock.unsafeCurrentTimeMillis()
  const known = new SourceTable<Place>(limits)
  const proofs = new AddressProofs(mac)
  const nameOf = ({ address, port }: Place): string => `${address}:${port}`
  const learn = (teller: Teller, place: Place): void =>
    void known.hear(teller, nameOf(place), true, nowMs(), () => place)
  const asked = question(cluster)
  yield* periodic("the search for servers", asking, Effect.sync(() => ask(asked)))
  const service: Servers = {
    // Anybody can answer in the names of many others, so who has proved to be there comes before all who have not.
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
    /** A place that a person has named. */
    given: (place: Place) => learn("a person", place),
    /** One datagram, whatever it is. `reply`: says something to where it came from; null: nobody can forge that. */
    receive: (datagram: Uint8Array, source: Source, reply: ((question: Uint8Array) => void) | null): void => {
      const call = DiscoveryTable.decode(datagram)
      if (call === null || call.kind === "seek" || call.kind === "prove") return
      if (call.cluster !== cluster || call.clientPort === null) return
      const place: Place = { address: source.address, port: call.clientPort }
      const isProven = reply === null || proofs.check(source, call.proof, nowMs())
      known.hear(source.address, nameOf(place), isProven, nowMs(), () => place)
      const question = isProven ? null : proofs.question(source, nowMs())
      if (question !== null) reply?.(DiscoveryTable.encode(question))
    }
  }
})
