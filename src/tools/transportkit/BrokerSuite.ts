/** The link and discovery conformance suites, for testing a broker driver. */
import { Effect, Layer, Logger, LogLevel } from "effect"
import * as BrokerDatagrams from "../../layers/network/broker/BrokerDatagrams.ts"
import * as DiscoveryBroker from "../../layers/network/broker/DiscoveryBroker.ts"
import * as PeerLinksBroker from "../../layers/network/broker/PeerLinksBroker.ts"
import * as BeatChannelNone from "../../layers/network/health/BeatChannelNone.ts"
import { Broker, type BrokerError } from "../../services/network/Broker.ts"
import * as DatagramPeers from "./DatagramPeers.ts"
import { discoverySuite } from "./DiscoverySuite.ts"
import type { Describe } from "./LinkMessages.ts"
import type { Wiring } from "./LinkNodes.ts"
import { type Runner, suite as peerLinksSuite } from "./PeerLinksSuite.ts"

/** The test runner's functions. Those of Vitest, Jest and Mocha all fit. */
export interface Harness {
  readonly describe: Describe
  readonly test: (name: string, body: () => Promise<void>, timeoutMs: number) => unknown
}

const address = "127.0.0.1"
/** The timeout is generous because every raw peer opens its own connection to the broker. */
const slowestMs = 120_000

const runnerOf = ({ test }: Harness): Runner => (name, body, timeoutMs = 0) => {
  // Silence the warnings about refused peers. These tests run in real time and need no test services.
  const quiet = () => Logger.withMinimumLogLevel(Effect.scoped(body()), LogLevel.None) as Effect.Effect<void>
  test(name, () => Effect.runPromise(quiet()), Math.max(timeoutMs, slowestMs))
}

/** Connects nodes and raw peers through the broker, each with its own connection. */
const wiringOf = (layer: Layer.Layer<Broker, BrokerError>): Wiring => {
  const broker = Layer.fresh(Layer.orDie(layer))
  const mortal = Effect.gen(function*() {
    const context = yield* Layer.build(broker)
    return DatagramPeers.killable(yield* BrokerDatagrams.make(yield* Effect.provide(Broker, context)))
  })
  return {
    links: ({ format }) =>
      Layer.provideMerge(PeerLinksBroker.layer({ address, format }), BeatChannelNone.layer).pipe(Layer.provide(broker)),
    dial: (place) => Effect.flatMap(mortal, (process) => DatagramPeers.dial(process, address, place)),
    listen: (_n, take) => Effect.flatMap(mortal, (process) => DatagramPeers.listen(process, address, take)),
    drive: (effect) => effect
  }
}

/**
 * Defines the tests for all guarantees of `PeerLinks` and `Discovery` over a broker. `broker` is called inside each
 * test, when the broker is running. Each build of its layer must open a new connection.
 */
export const brokerSuite = (name: string, broker: () => Layer.Layer<Broker, BrokerError>, harness: Harness): void => {
  const runner = runnerOf(harness)
  peerLinksSuite(name, Effect.sync(() => wiringOf(broker())), runner, harness.describe)
  const discovery = () => Layer.provide(DiscoveryBroker.layer({ address }), Layer.fresh(broker()))
  discoverySuite(name, discovery, runner, harness.describe)
}
