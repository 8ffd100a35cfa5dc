/** Connects to a broker by URL, choosing the AMQP or NATS driver. */
import { Layer } from "effect"
import { type Broker, BrokerError } from "../../../services/network/Broker.ts"
import * as BrokerAmqp from "./BrokerAmqp.ts"
import * as BrokerNats from "./BrokerNats.ts"
import { type BrokerUrl, parse } from "./BrokerUrl.ts"

const brokers = { amqp: BrokerAmqp, nats: BrokerNats }

/**
 * Provides `Broker` for a parsed URL. Waits until the broker is reachable, and fails with `BrokerError` if it refuses
 * this node or its client library is not installed.
 */
export const layer = (url: BrokerUrl): Layer.Layer<Broker, BrokerError> => brokers[url.protocol].layer(url)

/**
 * Like `layer`, for a URL string. Also fails with `BrokerError` if the URL is invalid.
 *
 * @example
 * ```ts
 * const broker = BrokerTransport.layerOf("nats://localhost:4222")
 * ```
 */
export const layerOf = (text: string): Layer.Layer<Broker, BrokerError> => {
  const url = parse(text)
  return url === null
    ? Layer.fail(
      new BrokerError({
        reason: "unreachable",
        detail: "Invalid broker URL. "
          + "Write amqp://user:password@host:port/vhost or nats://user:password@host:port."
      })
    )
    : layer(url)
}
