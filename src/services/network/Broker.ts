/**
 * A message broker, used to send small datagrams between subjects with at-most-once delivery. As with UDP, the layers
 * above handle loss, duplication and reordering.
 */
import { Context, type Effect, Schema } from "effect"
import { DetailedError } from "../node/DetailedError.ts"

/**
 * This node cannot use the broker. `detail` says what to do and never contains credentials.
 * - `refused`: the broker rejected the credentials.
 * - `forbidden`: the account lacks a permission that the node needs.
 * - `unreachable`: no broker that speaks this protocol answered.
 * - `lost`: the connection to the broker was lost.
 * - `missing`: the broker's client package is not installed.
 */
export class BrokerError extends DetailedError<BrokerError>()("BrokerError", {
  reason: Schema.Literal("refused", "forbidden", "unreachable", "lost", "missing")
}) {}

/** A subscriber to a subject. */
export interface SubjectTaker {
  /** Called with each datagram and its sender's reply subject. Nothing else modifies the bytes. */
  readonly receive: (datagram: Uint8Array, from: string) => void
  /** Called when a datagram sent from this subject could not be delivered because `to` has no subscriber. */
  readonly undelivered: (to: string | null) => void
}

export interface BrokerService {
  /** Protocol, host and port, for display. Contains no credentials. */
  readonly name: string
  /**
   * Sends a datagram to all subscribers of `to`. Never blocks: a datagram that cannot be sent now is dropped. `from` is
   * one of this node's subjects, whose subscriber is notified if `to` has no subscribers.
   */
  readonly publish: (to: string, datagram: Uint8Array, from: string) => void
  /** Writes the published datagrams without waiting for the event loop, if the driver can. */
  readonly flush: () => void
  /**
   * Subscribes to a subject and returns a function that unsubscribes. Completes once the broker has confirmed the
   * subscription, so it waits while the broker is unavailable. The subscription is restored after a reconnect.
   */
  readonly subscribe: (subject: string, taker: SubjectTaker) => Effect.Effect<() => void, BrokerError>
  /** Whether any process is currently subscribed to the subject. */
  readonly isTaken: (subject: string) => Effect.Effect<boolean, BrokerError>
  /** A monotonic clock, in milliseconds, that pauses while the broker is unavailable. */
  readonly nowMs: () => number
  /** Calls `run` after at least `ms` on the `nowMs` clock, unless the broker's scope closes first. */
  readonly after: (ms: number, run: () => void) => void
  /** Calls `run` after every reconnect to the broker. Returns a function that removes the listener. */
  readonly onReturn: (run: () => void) => () => void
}

export class Broker extends Context.Tag("hostless/Broker")<Broker, BrokerService>() {}
