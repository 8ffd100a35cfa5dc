/** The interface for adding a broker: a single connection with at-most-once delivery. `BrokerSession` does the rest. */
import type { Effect, Scope } from "effect"
import { BrokerError } from "../../../services/network/Broker.ts"

/** The exchange that nodes use on an AMQP broker. */
export const amqpExchange = "hostless"

export const refused = (name: string): BrokerError =>
  new BrokerError({
    reason: "refused",
    detail: `The broker ${name} refuses the user name, password or token. Check them in --transport or GAME_TRANSPORT.`
  })

export const lost = (detail: string): BrokerError => new BrokerError({ reason: "lost", detail })

/** The events that a connection reports. The handlers are synchronous and cheap. */
export interface DriverEvents {
  /** A datagram arrived on a subscribed subject. `from` is the sender's reply subject. */
  readonly receive: (subject: string, datagram: Uint8Array, from: string) => void
  /** A datagram sent from `from` had no subscriber. `to` is null if the broker does not report the destination. */
  readonly undelivered: (from: string, to: string | null) => void
  /** The connection has ended. Only the first call has an effect. */
  readonly lost: (error: BrokerError) => void
}

export interface DriverConnection {
  /** Sends a datagram, or drops it if the socket or the broker is applying backpressure. */
  readonly publish: (to: string, datagram: Uint8Array, from: string) => void
  /** Writes what `publish` has buffered, without waiting for the event loop. Not every library can. */
  readonly flush?: () => void
  /** Completes when the broker has confirmed the subscription. */
  readonly subscribe: (subject: string) => Effect.Effect<void, BrokerError>
  readonly unsubscribe: (subject: string) => void
  /** Whether any connection, including this one, subscribes to a subject. The probe must not be passed to `receive`. */
  readonly isTaken: (subject: string) => Effect.Effect<boolean, BrokerError>
}

export interface BrokerDriver {
  /** The broker's name for messages and logs, without credentials. */
  readonly name: string
  /** Opens a connection that closes with the scope. It must try only once, and fail within a few seconds. */
  readonly connect: (events: DriverEvents) => Effect.Effect<DriverConnection, BrokerError, Scope.Scope>
}
