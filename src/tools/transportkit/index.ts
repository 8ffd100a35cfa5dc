/**
 * The conformance suites that the built-in transports pass, for testing your own.
 * @example
 * ```ts
 * import { brokerSuite } from "hostless/testing"
 * import { describe, test } from "vitest"
 * import * as MyBroker from "./MyBroker.ts"
 *
 * brokerSuite("my broker", () => MyBroker.layer, { describe, test })
 * ```
 */
export { brokerSuite, type Harness } from "./BrokerSuite.ts"
export { type DiscoveryLayer, discoverySuite } from "./DiscoverySuite.ts"
export { type Describe } from "./LinkMessages.ts"
export { type NodeOptions, RawConnection, type Wiring } from "./LinkNodes.ts"
export { type Runner, suite as peerLinksSuite } from "./PeerLinksSuite.ts"
