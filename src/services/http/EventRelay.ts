/** A relay that forwards each client's events to all other clients on its channel. See `protocol/EventRelay`. */
import { Context, type Effect } from "effect"
import { type Place, unbound } from "../Discovery.ts"
import { DetailedError } from "../node/DetailedError.ts"

/** The relay could not start listening. `detail` says why and what to do. */
export class EventRelayError extends DetailedError<EventRelayError>()("EventRelayError", unbound) {}

/** The relay's current statistics. Counters start at 0 when the relay starts. */
export interface EventRelayStanding {
  /** Open connections, including those that have sent nothing yet. */
  readonly clients: number
  readonly channels: ReadonlyArray<{
    readonly name: string
    readonly clients: number
    /** The current rate limit, in events per second for each sender and kind. */
    readonly perSecond: number
  }>
  /** Events received from senders. `deliveries` counts the copies sent to readers. */
  readonly events: number
  readonly deliveries: number
  /** Copies that were replaced by a newer one because their reader was slow. */
  readonly conflated: number
  /** Refused connections and lines, by reason. */
  readonly refused: Readonly<Record<string, number>>
  /** Bytes queued for readers. */
  readonly waitingBytes: number
}

export interface Relay {
  /** The address on which the relay listens. */
  readonly place: Place
  readonly standing: Effect.Effect<EventRelayStanding>
}

/** Accepts clients until the scope closes, then notifies them and waits briefly for the notice to be delivered. */
export class EventRelay extends Context.Tag("hostless/EventRelay")<EventRelay, Relay>() {}
