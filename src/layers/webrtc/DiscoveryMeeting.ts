/** Discovery through the `Meeting`. The mesh gets every announcement, and meeting servers only a few (`Announcing`). */
import { hmac } from "@noble/hashes/hmac.js"
import { sha256 } from "@noble/hashes/sha2.js"
import { Effect, Layer } from "effect"
import { Announcing } from "../../core/routes/Announcing.ts"
import { Discovery, type DiscoveryService } from "../../services/Discovery.ts"
import { Meeting } from "../../services/Meeting.ts"
import { SecureRandom } from "../../services/SecureRandom.ts"
import * as DiscoveryCore from "../discovery/DiscoveryCore.ts"
import * as Endpoints from "./Endpoints.ts"
import { isRollCall, presenceAt } from "./Presence.ts"

/** The minimum interval between answers to one node. */
const answerEveryMs = 10_000

export const make = Effect.gen(function*() {
  const meeting = yield* Meeting
  const clock = yield* Effect.clock
  const nowMs = (): number => Number(clock.unsafeCurrentTimeNanos()) / 1e6
  const answers = new Endpoints.Table(() => ({ atMs: -Infinity }))
  const macKey = (yield* SecureRandom)(32)
  const announcing = new Announcing(nowMs())
  const presence = presenceAt(meeting)
  presence.slackMs = (endpoint) => announcing.slackMs(endpoint, nowMs())
  let { address } = Endpoints.placeOf(meeting.endpoint)
  let announcement: DiscoveryCore.DatagramBuilder | null = null
  let isLeaving = false

  const reply = (say: DiscoveryCore.DatagramBuilder, to: string): void => {
    const answer = answers.get(to)
    if (meeting.isNeighbour(to) || nowMs() - answer.atMs < answerEveryMs) return
    if (presence.roster().get(to) === "linked") return
    answer.atMs = nowMs()
    meeting.send(to, { _tag: "discovery", datagram: say(address) })
  }
  const core = yield* DiscoveryCore.make<string>({
    address: () => address,
    broadcast: (say) => {
      announcement = say
      const isDue = isLeaving || announcing.isDue(presence.roster(), nowMs())
      meeting.send(null, { _tag: "discovery", datagram: say(address) }, isDue ? "everywhere" : "mesh")
    },
    reply,
    nameOf: (from) => from,
    mac: (bytes) => hmac(sha256, macKey, bytes)
  })
  meeting.listen({
    message: (from, body, isBroadcast) => {
      if (body._tag !== "discovery") return
      if (!isRollCall(body)) core.receive(body.datagram, from, null)
      // The core does not answer a node of another game or version, which needs an answer to report the mismatch.
      if (isBroadcast && announcement !== null && answers.get(from).atMs === -Infinity) reply(announcement, from)
    },
    relay: ({ url }, isBack) => {
      if (!isBack || announcement === null) return
      meeting.send(null, { _tag: "discovery", datagram: announcement(address) }, "everywhere", url)
    }
  })

  const service: DiscoveryService = {
    ...core.service,
    announce: (place) =>
      Effect.gen(function*() {
        address = place.address
        isLeaving = false
        yield* core.service.announce(place)
        // Finalizers run in reverse order, so the goodbye is published.
        yield* Effect.addFinalizer(() => Effect.sync(() => isLeaving = true))
      })
  }
  return service
})

export const layer: Layer.Layer<Discovery, never, Meeting | DiscoveryCore.Needs> = Layer.scoped(Discovery, make)
