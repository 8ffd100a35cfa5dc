/** Connects `SelfPromotion` to what a light client hears. */
import { Effect } from "effect"
import { isSame } from "../../core/host/RulesId.ts"
import { SelfPromotion, type Situation } from "../../core/tab/roles/SelfPromotion.ts"
import { givenUpWithinMs } from "../../core/tab/TunnelLiveness.ts"
import { Meeting } from "../../services/network/Meeting.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import * as Complete from "../../services/node/Complete.ts"
import { WiderParty } from "../../services/tab/WiderParty.ts"
import { Alarm, type Clock } from "../../webrtc/Clock.ts"
import type { RelayStatus } from "../../webrtc/Driver.ts"
import { inline } from "../queues/Subscribers.ts"
import { presenceAt } from "../webrtc/Presence.ts"
import { Directory } from "./Directory.ts"
import { HeardReplicas } from "./HeardReplicas.ts"
import { type TabLinkChange, TabLinks } from "./TabLinks.ts"

const lookEveryMs = 100

/** Without any relay, the tabs of one browser still meet. */
const stateOf = (relays: ReadonlyArray<RelayStatus>): Situation["meeting"] =>
  relays.length === 0 || relays.some(({ refusal, state }) => state === "connected" && refusal === undefined)
    ? "working"
    : relays.every(({ state }) => state === "failed")
    ? "failed"
    : "connecting"

/** Calls `start` when this tab should start its engine although nobody has asked it to. */
export const run = Effect.fnUntraced(function*(clock: Clock, start: () => void) {
  const [directory, heard, links, meeting] = yield* Effect.all([Directory, HeardReplicas, TabLinks, Complete.Meeting])
  const [{ admits }, config] = [yield* WiderParty, yield* ClusterConfig]
  const { crowd } = presenceAt(yield* Meeting)
  const policy = new SelfPromotion(clock.random(), config.suspectAfterMs)
  let [hasPlayed, wasLeft, unlinkedAtMs] = [false, false, -Infinity]
  let [hadSeveral, severalAtMs] = [false, -Infinity]

  const look = (): void => {
    const [own, hasHost] = [directory.own(), directory.host() !== null]
    hasPlayed ||= hasHost
    const others = Array.from(directory.others().values(), ({ card }) => card)
    if (hadSeveral) severalAtMs = clock.nowMs()
    hadSeveral = others.filter(({ role }) => role === "replica").length > 1
    const answers = heard.list().filter(({ heardAtMs, peerId }) => heardAtMs > unlinkedAtMs && admits(peerId))
    const move = policy.step(
      {
        own,
        others,
        hasHost,
        hearsReplica: answers.some(({ serves }) => serves !== null && isSame(serves, own.rules)),
        hearsNode: answers.length > 0,
        meeting: stateOf(meeting.relays()),
        hasPlayed,
        wasLeft,
        isEarly: wasLeft && !hasHost && clock.nowMs() - severalAtMs < givenUpWithinMs(config)
      },
      clock.dateMs(),
      crowd.spreadMs
    )
    if (move === "start") return start()
    if (move !== "rest") alarm.advance(clock.nowMs() + lookEveryMs + crowd.spreadMs / 50)
    if (move === "bid" && !own.bids && hasPlayed) {
      heard.seek()
      meeting.check()
    }
    // The winner's bid keeps the others waiting until it announces itself as a replica.
    if (own.role !== "starting") directory.set({ bids: move === "bid" || undefined })
  }
  const alarm = new Alarm(clock, look)

  yield* links.watch(inline((change: TabLinkChange) => {
    if (change._tag !== "down") return
    unlinkedAtMs = clock.nowMs()
    wasLeft = change.reason === "left" || change.reason === "closed"
    look()
  }))
  yield* directory.watch(look)
  yield* heard.watch(inline(look))
  meeting.listen({ relay: look })
})
