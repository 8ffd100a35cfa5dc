/** A node meets one of 0.6.0 through a meeting server or a broker. TCP and UDP have this test beside their suites. */
import { it } from "@effect/vitest"
import { Context, Effect, Layer, Logger, LogLevel, type Scope } from "effect"
import { assert } from "vitest"
import * as DiscoveryBroker from "../../../../src/layers/network/broker/DiscoveryBroker.ts"
import * as NodeIdentityFixed from "../../../../src/layers/network/identity/NodeIdentityFixed.ts"
import * as DiscoveryMeeting from "../../../../src/layers/network/webrtc/DiscoveryMeeting.ts"
import { protocolVersion } from "../../../../src/protocol/Discovery.ts"
import { Discovery } from "../../../../src/services/Discovery.ts"
import { Broker, type SubjectTaker } from "../../../../src/services/network/Broker.ts"
import { Application } from "../../../../src/services/node/Application.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { idOf } from "../../../../src/tools/transportkit/LinkNodes.ts"
import { bare, inMemory, meetingOf, wiringOf } from "../webrtc/network.ts"
import { announcement, readAnnouncement, refuseEachOther } from "./protocol2.ts"

const run = (test: Effect.Effect<void, unknown, Scope.Scope>): void =>
  VirtualTime.runSync(Logger.withMinimumLogLevel(Effect.scoped(test), LogLevel.None), { seed: 1 })

const node = Layer.mergeAll(
  NodeIdentityFixed.layer({ peerId: idOf(1), name: "Bo" }),
  ClusterConfig.layer({ cluster: "test" }),
  Application.layer({ name: "pong", version: 1 })
)

const assertBothKnow = (discovery: Discovery["Type"], sent: ReadonlyArray<Uint8Array>): void => {
  assert.deepStrictEqual(discovery.otherProtocols!.list().map(({ name, protocol }) => [name, protocol]), [["Ada", 2]])
  assert.deepInclude(readAnnouncement(sent[0]!), {
    hostless: protocolVersion,
    cluster: "test",
    game: "pong",
    name: "Bo"
  })
}

it("both refuse a link over WebRTC", () => run(Effect.flatMap(Effect.map(inMemory, wiringOf), refuseEachOther)))

it("both report each other at a meeting server", () =>
  run(Effect.gen(function*() {
    const network = yield* inMemory
    const layer = Layer.provide(DiscoveryMeeting.layer, Layer.merge(meetingOf(network.meeting), node))
    const discovery = Context.get(yield* Layer.build(layer), Discovery)
    yield* discovery.announce({ address: "240.0.0.1", port: 1 })
    yield* Effect.sleep(100)
    const { meeting } = yield* bare(network)
    const sent: Array<Uint8Array> = []
    meeting.listen({ message: (_from, body) => body._tag === "discovery" && sent.push(body.datagram) })
    // The recording is from a node on loopback, and a tab names its endpoint.
    meeting.send(null, { _tag: "discovery", datagram: Buffer.from(`${announcement}`.replace("127.", "240.")) })
    yield* Effect.sleep(100)
    assertBothKnow(discovery, sent)
  })))

it("both report each other through a broker", () =>
  run(Effect.gen(function*() {
    const takers = new Map<string, SubjectTaker>()
    const published: Array<{ readonly subject: string; readonly datagram: Uint8Array }> = []
    const broker = Layer.succeed(Broker, {
      name: "memory",
      flush: () => {},
      publish: (subject, datagram) => void published.push({ subject, datagram }),
      subscribe: (subject, taker) =>
        Effect.sync(() => {
          takers.set(subject, taker)
          return () => void takers.delete(subject)
        }),
      isTaken: () => Effect.succeed(false),
      nowMs: () => 0,
      after: () => () => {},
      onReturn: () => () => {}
    })
    const address = "127.0.0.1"
    const layer = Layer.provide(DiscoveryBroker.layer({ address }), Layer.merge(broker, node))
    const discovery = Context.get(yield* Layer.build(layer), Discovery)
    yield* discovery.announce({ address, port: 1 })
    takers.get(published[0]!.subject)!.receive(announcement, "ada")
    assertBothKnow(discovery, published.map(({ datagram }) => datagram))
  })))
