/** The conformance suites over WebRTC: in memory, and over real connections with a real meeting server on loopback. */
import { assert, describe, it } from "@effect/vitest"
import { Effect, Layer, Logger, LogLevel } from "effect"
import { WebSocket } from "ws"
import type { MeetingDriver } from "../../../../src/browser/webrtc/Driver.ts"
import * as Nostr from "../../../../src/browser/webrtc/Nostr.ts"
import * as MeetServer from "../../../../src/layers/http/meet/MeetServer.ts"
import * as DiscoveryMeeting from "../../../../src/layers/network/webrtc/DiscoveryMeeting.ts"
import * as DriverClock from "../../../../src/layers/network/webrtc/DriverClock.ts"
import * as NodeRtc from "../../../../src/layers/network/webrtc/NodeRtc.ts"
import * as WebRtcNode from "../../../../src/layers/network/webrtc/WebRtcNode.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { discoverySuite } from "../../../../src/tools/transportkit/DiscoverySuite.ts"
import { type Runner, suite } from "../../../../src/tools/transportkit/PeerLinksSuite.ts"
import { isSlow } from "./ladder.ts"
import { inMemory, meetingOf, wiringOf } from "./network.ts"
import { play, scenarios } from "./scenarios.ts"

const address = "127.0.0.1"

const relay = Effect.orDie(Effect.flatMap(
  MeetServer.serve({ address, port: 0 }),
  (port) => WebRtcNode.nostr([`ws://${address}:${port}`])
))

/** One address has room for a full cluster, and the suite needs one node more. So they come from two addresses. */
const relayForMany = Effect.gen(function*() {
  const port = yield* Effect.orDie(MeetServer.serve({ address, port: 0 }))
  let sockets = 0
  class FromTwoAddresses extends WebSocket {
    constructor(url: string) {
      super(url, { localAddress: `127.0.0.${1 + sockets++ % 2}` })
    }
  }
  return Nostr.driver([`ws://${address}:${port}`], FromTwoAddresses as never, { clock: yield* DriverClock.make })
})

const live: Runner = (name, body, timeout) =>
  it.scopedLive(name, () => Logger.withMinimumLogLevel(body() as never, LogLevel.None), timeout)

for (const name of scenarios.keys()) if (isSlow(name)) it(name, () => assert.isNull(play(name)))

suite(
  "WebRTC in memory",
  Effect.map(inMemory, wiringOf),
  (name, body, timeout) =>
    it(
      name,
      () => VirtualTime.runSync(Logger.withMinimumLogLevel(body() as never, LogLevel.None), { seed: 1 }),
      timeout
    ),
  describe
)

suite(
  "WebRTC",
  Effect.map(
    Effect.all({
      meeting: relayForMany,
      rtc: Effect.orDie(Effect.map(NodeRtc.drivers(address), (driverFor) => driverFor([])))
    }),
    wiringOf
  ),
  live,
  describe
)

let meeting: MeetingDriver
discoverySuite(
  "a meeting server",
  () => Layer.provide(DiscoveryMeeting.layer, meetingOf(meeting)),
  (name, body, timeout) =>
    live(name, () => Effect.andThen(Effect.map(relay, (driver) => meeting = driver), body), timeout),
  describe
)
