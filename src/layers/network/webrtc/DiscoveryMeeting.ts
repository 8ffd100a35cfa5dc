/** Discovery through the `Meeting`. The mesh gets every announcement, and meeting servers only a few (`Announcing`). */
import { hmac } from "@noble/hashes/hmac.js"
import { sha256 } from "@noble/hashes/sha2.js"
import { Effect, Layer } from "effect"
import { SourceBuckets } from "../../../core/network/admission/SourceBuckets.ts"
import { Announcing } from "../../../core/network/routes/Announcing.ts"
import { Discovery, type DiscoveryService } from "../../../services/Discovery.ts"
import { Meeting } from "../../../services/network/Meeting.ts"
import { SecureRandom } from "../../../services/network/SecureRandom.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import * as DiscoveryCore from "../discovery/DiscoveryCore.ts"
import * as Endpoints from "./Endpoints.ts"
import { isRollCall, rollCall } from "./RollCall.ts"

/** The minimum interval between answers to one node. */
const answerEveryMs = 10_000
/** The rate limit on answers to one caller's roll calls. A light client takes a replica that does not answer for gone. */
const rollCallLimits = { perSecond: 2, burst: 4 }

export const make = Effect.gen(function*() {
  const meeting = yield* Meeting
  const nowMs = yield* Monotonic.reader
  const answers = new Endpoints.Table(() => ({ atMs: -Infinity }))
  const rollCalls = new SourceBuckets(rollCallLimits.perSecond, rollCallLimits.burst)
  const macKey = (yield* SecureRandom)(32)
  let announcing = new Announcing(nowMs())
  const presence = meeting.presence
  presence.slackMs = (endpoint) => announcing.slackMs(endpoint, nowMs())
  let { address } = Endpoints.placeOf(meeting.endpoint)
  let announcement: DiscoveryCore.DatagramBuilder | null = null
  let isLeaving = false
  let hasSought = false

  const reply = (say: DiscoveryCore.DatagramBuilder, to: string): void => {
    const answer = answers.get(to)
    if (meeting.isNeighbour(to) || nowMs() - answer.atMs < answerEveryMs) return
    if (presence.roster().get(to) === "linked") return
    answer.atMs = nowMs()
    meeting.send(to, { _tag: "discovery", datagram: say(address) })
  }
  const answerRollCall = (to: string): void => {
    if (announcement === null || !rollCalls.take(to, 1, nowMs())) return
    meeting.send(to, { _tag: "discovery", datagram: announcement(address) })
  }
  const core = yield* DiscoveryCore.make<string>({
    address: () => address,
    broadcast: (say) => {
      announcement = isLeaving ? null : say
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
      if (isRollCall(body)) return answerRollCall(from)
      core.receive(body.datagram, from, null)
      // The core does not answer a node of another game or version, which needs an answer to report the mismatch.
      if (isBroadcast && announcement !== null && answers.get(from).atMs === -Infinity) reply(announcement, from)
    },
    relay: ({ url }, isBack) => {
      if (!isBack || (announcement === null && !hasSought)) return
      meeting.send(
        null,
        announcement ? { _tag: "discovery", datagram: announcement(address) } : rollCall,
        "everywhere",
        url
      )
    }
  })

  const service: DiscoveryService = {
    ...core.service,
    seek: (stranded) => {
      hasSought = true
      meeting.send(null, rollCall)
      for (const to of stranded.map(Endpoints.of)) {
        meeting.send(to, { _tag: "discovery", datagram: core.asLight(Endpoints.placeOf(meeting.endpoint)) })
      }
    },
    announce: (place) =>
      Effect.gen(function*() {
        address = place.address
        isLeaving = false
        announcing = new Announcing(nowMs())
        yield* core.service.announce(place)
        // Finalizers run in reverse order, so the goodbye is published.
        yield* Effect.addFinalizer(() => Effect.sync(() => isLeaving = true))
      })
  }
  return service
})

export const layer: Layer.Layer<Discovery, never, Meeting | DiscoveryCore.Needs> = Layer.scoped(Discovery, make)
