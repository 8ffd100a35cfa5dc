/**
 * The NATS driver. It uses core NATS with at-most-once delivery. The server reports messages that have no subscriber.
 */
import {
  connect,
  errors,
  type Msg,
  type NatsConnection,
  type Subscription,
  type TlsOptions
} from "@nats-io/transport-node"
import { Effect, Redacted } from "effect"
import { isIP } from "node:net"
import { datagramBytesMax } from "../../../core/network/udp/Packet.ts"
import { BrokerError } from "../../../services/network/Broker.ts"
import { type BrokerDriver, type DriverConnection, type DriverEvents, lost, refused } from "./BrokerDriver.ts"
import type { BrokerUrl } from "./BrokerUrl.ts"
import { isForAnotherName, tlsErrorOf } from "./Certificates.ts"

/** The timeout for connecting and for requests, in milliseconds. */
const patienceMs = 2_000
/** The probe for whether a subject has a subscriber. It is empty, so it is never mistaken for a datagram. */
const question = new Uint8Array(0)

/**
 * Maps a library error to a `BrokerError`. The library's message is not passed on, because it may contain credentials.
 */
const errorOf = (name: string, error: unknown): BrokerError => {
  if (error instanceof BrokerError) return error
  if (error instanceof errors.AuthorizationError || error instanceof errors.UserAuthenticationExpiredError) {
    return refused(name)
  }
  if (error instanceof errors.PermissionViolationError) {
    return new BrokerError({
      reason: "forbidden",
      detail: `The broker ${name} does not let this user ${error.operation} ${error.subject}. `
        + "Allow it to publish and subscribe to hostless.>."
    })
  }
  if (error instanceof errors.ConnectionError && error.message.includes("does not support 'tls'")) {
    return new BrokerError({
      reason: "refused",
      detail: `The broker ${name} does not offer TLS. Enable it, or use nats://.`
    })
  }
  return tlsErrorOf(name, error) ??
    new BrokerError({ reason: "unreachable", detail: `No NATS server answers at ${name}.` })
}

const isNobody = ({ data, headers }: Msg): boolean => data.length === 0 && headers?.code === 503

class NatsDriverConnection implements DriverConnection {
  private readonly subscriptions = new Map<string, Subscription>()

  constructor(
    private readonly name: string,
    private readonly nats: NatsConnection,
    private readonly events: DriverEvents
  ) {}

  readonly publish = (to: string, datagram: Uint8Array, from: string): void => {
    if (!this.nats.isClosed()) this.nats.publish(to, datagram, { reply: from })
  }

  /** The library writes at once. Its promise is for the server's answer, and a lost connection is reported elsewhere. */
  readonly flush = (): void => void this.nats.flush().catch(() => {})

  readonly subscribe = (subject: string): Effect.Effect<void, BrokerError> =>
    Effect.suspend(() => {
      // The subject may already have been subscribed to during a reconnect.
      if (this.subscriptions.has(subject)) return this.ask(() => this.nats.flush())
      let refusal: Error | null = null
      const subscription = this.nats.subscribe(subject, {
        callback: (error, message) => {
          if (error !== null) refusal = error
          else this.take(subject, message)
        }
      })
      this.subscriptions.set(subject, subscription)
      // If the server refuses the subscription, it does so before it answers the flush.
      return Effect.flatMap(
        this.ask(() => this.nats.flush()),
        () => refusal === null ? Effect.void : Effect.fail(errorOf(this.name, refusal))
      )
    })

  readonly unsubscribe = (subject: string): void => {
    this.subscriptions.get(subject)?.unsubscribe()
    this.subscriptions.delete(subject)
  }

  readonly isTaken = (subject: string): Effect.Effect<boolean, BrokerError> =>
    this.ask(() =>
      this.nats.request(subject, question, { timeout: patienceMs }).then(() => true, (error: unknown) => {
        if (error instanceof errors.NoRespondersError || isNoResponders(error)) return false
        throw error
      })
    )

  private take(subject: string, message: Msg): void {
    if (isNobody(message)) this.events.undelivered(subject, null)
    else if (message.data.length === 0) message.respond(question)
    else if (message.reply !== undefined) this.events.receive(subject, message.data, message.reply)
  }

  private ask<A>(run: () => Promise<A>): Effect.Effect<A, BrokerError> {
    return Effect.tryPromise({
      try: run,
      catch: (error) => {
        const told = errorOf(this.name, error)
        return told.reason === "unreachable" ? lost(`${this.name} went away.`) : told
      }
    })
  }
}

const isNoResponders = (error: unknown): boolean => error instanceof errors.RequestError && error.isNoResponders()

const dial = (url: BrokerUrl): Promise<NatsConnection> =>
  connect({
    servers: `${url.host.includes(":") ? `[${url.host}]` : url.host}:${url.port}`,
    name: "hostless",
    reconnect: false,
    timeout: patienceMs,
    ...(url.user === null ? {} : { user: url.user }),
    ...(url.password === null ? {} : { pass: Redacted.value(url.password) }),
    // A single word before the @ is a token, or the name of a user who has no password.
    ...(url.token && { token: Redacted.value(url.token), user: Redacted.value(url.token) }),
    // Without `host`, the library checks the certificate of an IP address against "localhost".
    ...(url.tls === true && { tls: { host: url.host } as TlsOptions })
  }).catch((error: unknown) => {
    // Any TLS option makes TLS mandatory, so `host` can be passed only once the server has turned out to use it.
    if (url.tls !== true && isIP(url.host) !== 0 && isForAnotherName(error)) return dial({ ...url, tls: true })
    throw error
  })

/** The NATS driver for a URL. */
export const driver = (url: BrokerUrl): BrokerDriver => ({
  name: url.name,
  connect: (events) =>
    Effect.gen(function*() {
      const nats = yield* Effect.acquireRelease(
        Effect.tryPromise({
          try: () => dial(url),
          catch: (error) => errorOf(url.name, error)
        }),
        (nats) => Effect.promise(() => nats.close().catch(() => {}))
      )
      const payloadBytesMax = nats.info?.max_payload ?? Infinity
      if (payloadBytesMax < datagramBytesMax) {
        return yield* new BrokerError({
          reason: "forbidden",
          detail: `The broker ${url.name} limits messages to ${payloadBytesMax} bytes (max_payload), but nodes `
            + `send up to ${datagramBytesMax}. Raise the limit, or use another broker.`
        })
      }
      const over = (error: unknown) => {
        const known = errorOf(url.name, error)
        events.lost(known.reason === "refused" ? known : lost(`${url.name} closed the connection.`))
      }
      nats.closed().then(over, over)
      return new NatsDriverConnection(url.name, nats, events)
    })
})
