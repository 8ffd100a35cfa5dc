/** Discovery through the `Meeting`. Public relays limit their rate, so they get fewer announcements than the mesh. */
import { hmac } from "@noble/hashes/hmac.js"
import { sha256 } from "@noble/hashes/sha2.js"
import { Effect, Layer } from "effect"
import { Discovery, type DiscoveryService } from "../../services/Discovery.ts"
import { Meeting } from "../../services/Meeting.ts"
import { SecureRandom } from "../../services/SecureRandom.ts"
import * as DiscoveryCore from "../discovery/DiscoveryCore.ts"
import * as Endpoints from "./Endpoints.ts"

/** The minimum interval between announcements to meeting servers. Peers forget a node after 10 s. */
const publishEveryMs = 3_500
/** The minimum interval between answers to one node. */
const answerEveryMs = 10_000

export const make = Effect.gen(function*() {
  const meeting = yield* Meeting
  const clock = yield* Effect.clock
  const nowMs = (): number => Number(clock.unsafeCurrentTimeNanos()) / 1e6
  const answers = new Endpoints.Table(() => ({ atMs: -Infinity }))
  const macKey = (yield* SecureRandom)(32)
  let { address } = Endpoints.placeOf(meeting.endpoint)
  let announcement: DiscoveryCore.DatagramBuilder | null = null
  let publishedAtMs = -Infinity

  const broadcast = (): void => {
    if (announcement === null) return
    const isDue = nowMs() - publishedAtMs >= publishEveryMs
    if (isDue) publishedAtMs = nowMs()
    meeting.send(null, { _tag: "discovery", datagram: announcement(address) }, isDue ? "everywhere" : "mesh")
  }
  const core = yield* DiscoveryCore.make<string>({
    address: () => address,
    broadcast: (say) => {
      announcement = say
      broadcast()
    },
    reply: (say, to) => {
      const answer = answers.get(to)
      if (meeting.isNeighbour(to) || nowMs() - answer.atMs < answerEveryMs) return
      answer.atMs = nowMs()
      meeting.send(to, { _tag: "discovery", datagram: say(address) })
    },
    nameOf: (from) => from,
    mac: (bytes) => hmac(sha256, macKey, bytes)
  })
  meeting.listen({
    message: (from, body) => body._tag === "discovery" ? core.receive(body.datagram, from, null) : undefined,
    relay: (_status, isBack) => {
      if (!isBack) return
      publishedAtMs = -Infinity
      broadcast()
    }
  })

  const service: DiscoveryService = {
    ...core.service,
    announce: (place) =>
      Effect.gen(function*() {
        address = place.address
        yield* core.service.announce(place)
        // Finalizers run in reverse order, so the goodbye is published.
        yield* Effect.addFinalizer(() => Effect.sync(() => publishedAtMs = -Infinity))
      })
  }
  return service
})

export const layer: Layer.Layer<Discovery, never, Meeting | DiscoveryCore.Needs> = Layer.scoped(Discovery, make)
