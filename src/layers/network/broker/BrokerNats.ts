/** NATS as a broker. Connecting needs the package `@nats-io/transport-node`; importing this module does not. */
import type { Layer } from "effect"
import type { Broker, BrokerError } from "../../../services/network/Broker.ts"
import type { BrokerDriver } from "./BrokerDriver.ts"
import type { BrokerUrl } from "./BrokerUrl.ts"
import * as OptionalDriver from "./OptionalDriver.ts"

const optional = OptionalDriver.make("@nats-io/transport-node", () => import("./NatsDriver.ts"))

/** The driver, for use with `BrokerSession`. */
export const driver: (url: BrokerUrl) => BrokerDriver = optional.driver

/**
 * Connects to the broker at `url`, and waits for one that is not up yet. Fails if the broker refuses this node or the
 * client library is not installed. `BrokerTransport.layerOf` takes the address as text and picks the driver.
 */
export const layer: (url: BrokerUrl) => Layer.Layer<Broker, BrokerError> = optional.layer
