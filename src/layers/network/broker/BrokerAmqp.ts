/** AMQP 0-9-1 (RabbitMQ) as a broker. Connecting needs the package `amqplib`; importing this module does not. */
import type { Layer } from "effect"
import type { Broker, BrokerError } from "../../../services/network/Broker.ts"
import { amqpExchange, type BrokerDriver } from "./BrokerDriver.ts"
import type { BrokerUrl } from "./BrokerUrl.ts"
import * as OptionalDriver from "./OptionalDriver.ts"

const optional = OptionalDriver.make("amqplib", () => import("./AmqpDriver.ts"))

/** The name of the direct exchange that nodes publish to. */
export const exchange = amqpExchange

/** The driver, for use with `BrokerSession`. */
export const driver: (url: BrokerUrl) => BrokerDriver = optional.driver

/**
 * Connects to the broker at `url`, and waits for one that is not up yet. Fails if the broker refuses this node or the
 * client library is not installed. `BrokerTransport.layerOf` takes the address as text and picks the driver.
 */
export const layer: (url: BrokerUrl) => Layer.Layer<Broker, BrokerError> = optional.layer
