/** The broker of an address, whichever it is. */
import { Layer } from "effect"
import { type Broker, BrokerError } from "../../services/Broker.ts"
import * as BrokerAmqp from "./BrokerAmqp.ts"
import * as BrokerNats from "./BrokerNats.ts"
import { type BrokerUrl, parse } from "./BrokerUrl.ts"

const brokers = { amqp: BrokerAmqp, nats: BrokerNats }

/** The broker at an address; BrokerError where it refuses this node. Waits for one that is not there yet. */
export const layer = (url: BrokerUrl): Layer.Layer<Broker, BrokerError> => brokers[url.protocol].layer(url)

/** The same for the text of an address, which is no broker's where this fails. */
export const layerOf = (text: string): Layer.Layer<Broker, BrokerError> => {
  const url = parse(text)
  return url === null
    ? Layer.fail(
      new BrokerError({
        reason: "unreachable",
        detail: "That is no broker's address. "
          + "Write amqp://user:password@host:port/vhost or nats://user:password@host:port."
      })
    )
    : layer(url)
}
