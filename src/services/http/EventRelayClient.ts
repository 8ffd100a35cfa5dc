/** A client for the event relay. */
import { Context, type Effect, Schema, type Scope, type Stream } from "effect"
import type { RelayEvent, SendResult } from "../../core/network/eventrelay/ClientEvents.ts"
import type { ClientId } from "../../protocol/EventRelay.ts"
import { DetailedError } from "../node/DetailedError.ts"

/** The relay is unreachable or refused this client. `detail` says why and what to do. */
export class EventRelayConnectError extends DetailedError<EventRelayConnectError>()("EventRelayConnectError", {
  reason: Schema.Literal("unreachable", "refused")
}) {}

export interface ConnectOptions {
  readonly host: string
  /**
   * The relay's TCP port.
   * @default 32100
   */
  readonly port?: number | undefined
  /** The name that other clients see: 1 to 48 printable characters. */
  readonly name: string
  /**
   * The channel to join. Plain clients, which send no hello, are always on the default channel.
   * @default "default"
   */
  readonly channel?: string | undefined
  /** A client-side rate limit, in events per second for each kind. By default only the relay's limit applies. */
  readonly perSecondMax?: number | undefined
}

/**
 * A connection to a relay. No method blocks. A lost connection is re-established with backoff (0.1 s to 5 s) and gets a
 * new id; `events` and `stream` report both the loss and the reconnect.
 */
export interface RelayConnection {
  /** This client's id, or null while it is disconnected. */
  readonly id: () => ClientId | null
  /**
   * Sends any JSON value to all other clients on the channel. An event with a `kind` may replace an older event of the
   * same kind that is still queued, either here or at the relay.
   */
  readonly send: (event: unknown, kind?: string) => SendResult
  /**
   * Returns the events since the last call, oldest first. At most 1,024 are buffered; a `missed` event counts the rest.
   */
  readonly events: () => ReadonlyArray<RelayEvent>
  /** Emits events from now on. Ends when the connection is closed for good. */
  readonly stream: Stream.Stream<RelayEvent>
  /** Requests the channel's most recent events, at most 128. They arrive in a `history` event. */
  readonly askHistory: (count: number) => void
  /** The current rate limit, in events per second for each kind. */
  readonly perSecond: () => number
}

export interface EventRelayConnecting {
  /** Joins the channel as a member until the scope closes. Fails if the first connection attempt fails. */
  readonly connect: (options: ConnectOptions) => Effect.Effect<RelayConnection, EventRelayConnectError, Scope.Scope>
}

export class EventRelayClient extends Context.Tag("hostless/EventRelayClient")<
  EventRelayClient,
  EventRelayConnecting
>() {}
