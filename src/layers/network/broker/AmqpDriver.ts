/**
 * The AMQP 0-9-1 (RabbitMQ) driver. It uses one direct exchange with subjects as routing keys, and one exclusive queue
 * per node. Messages are neither persisted nor acknowledged. Unroutable ones are returned to the sender (`mandatory`).
 */
import { type Channel, type ChannelModel, type ConfirmChannel, connect, type Message } from "amqplib"
import { Effect, Redacted } from "effect"
import { BrokerError } from "../../../services/network/Broker.ts"
import {
  amqpExchange as exchange,
  type BrokerDriver,
  type DriverConnection,
  type DriverEvents,
  lost,
  refused
} from "./BrokerDriver.ts"
import type { BrokerUrl } from "./BrokerUrl.ts"
import { tlsErrorOf } from "./Certificates.ts"

/** The connect timeout in milliseconds, and the AMQP heartbeat interval in seconds. */
const patienceMs = 3_000
const heartbeatSeconds = 5
/**
 * Limits on the queue of a node that has stopped reading. The oldest messages are dropped first, and stale ones expire.
 */
const queueArguments = { "x-max-length-bytes": 16 * 1024 * 1024, "x-message-ttl": 2_000 }
/** The probe for whether a subject has a subscriber. It is empty, so it is never mistaken for a datagram. */
const question = Buffer.alloc(0)

/**
 * Maps a library error to a `BrokerError`. The library's message is not passed on, because it may contain credentials.
 */
const errorOf = (name: string, user: string, error: unknown): BrokerError => {
  const { code, message = "" } = (error ?? {}) as { readonly code?: unknown; readonly message?: string }
  if (/ACCESS.REFUSED/.test(message) && code !== 403 && !/access to/.test(message)) {
    return refused(name)
  }
  if (code === 403 || /ACCESS.REFUSED|NOT.ALLOWED|Expected ConnectionOpenOk/i.test(message)) {
    return new BrokerError({
      reason: "forbidden",
      detail: `The broker ${name} denies the user ${user} a permission that nodes need. Allow the user to configure, `
        + `write to and read from ${exchange} and queues named amq.gen-*, in the URL's virtual host.`
    })
  }
  if (code === 406) {
    return new BrokerError({
      reason: "forbidden",
      detail: `The broker ${name} has another exchange named ${exchange}. Use another virtual host, or delete it.`
    })
  }
  return tlsErrorOf(name, error) ??
    new BrokerError({
      reason: "unreachable",
      detail: `No AMQP broker answers at ${name}.${
        name.startsWith("amqp:") ? " If it requires TLS, use amqps://." : ""
      }`
    })
}

class AmqpDriverConnection implements DriverConnection {
  /** While the socket is full or the broker has blocked the connection, datagrams are dropped. */
  private isFull = false
  private isBlocked = false
  private readonly questions = new Map<string, () => void>()
  private asked = 0

  constructor(
    private readonly name: string,
    model: ChannelModel,
    private readonly channel: Channel,
    private readonly asking: ConfirmChannel,
    private readonly queue: string,
    private readonly events: DriverEvents
  ) {
    channel.on("drain", () => this.isFull = false)
    channel.on("return", ({ fields, properties }: Message) => {
      events.undelivered(String(properties.replyTo ?? ""), fields.routingKey)
    })
    asking.on("return", ({ properties }: Message) => this.questions.get(String(properties.messageId))?.())
    model.on("blocked", () => this.isBlocked = true)
    model.on("unblocked", () => this.isBlocked = false)
  }

  readonly publish = (to: string, datagram: Uint8Array, from: string): void => {
    if (this.isFull || this.isBlocked) return
    try {
      const content = Buffer.from(datagram.buffer, datagram.byteOffset, datagram.length)
      this.isFull = !this.channel.publish(exchange, to, content, { mandatory: true, replyTo: from })
    } catch {
      // The channel is closing, which its own event reports.
    }
  }

  readonly subscribe = (subject: string): Effect.Effect<void, BrokerError> =>
    Effect.asVoid(this.ask(() => this.channel.bindQueue(this.queue, exchange, subject)))

  readonly unsubscribe = (subject: string): void => {
    try {
      this.channel.unbindQueue(this.queue, exchange, subject).catch(() => {})
    } catch {
      // The connection has closed, and that deleted the queue.
    }
  }

  readonly isTaken = (subject: string): Effect.Effect<boolean, BrokerError> =>
    this.ask(() =>
      new Promise<boolean>((resolve, reject) => {
        const id = String(++this.asked)
        let taken = true
        this.questions.set(id, () => taken = false)
        // The broker sends any return before the confirm.
        this.asking.publish(exchange, subject, question, { mandatory: true, messageId: id }, (error) => {
          this.questions.delete(id)
          if (error === null || error === undefined) resolve(taken)
          else reject(error as Error)
        })
      })
    )

  readonly take = (message: Message | null): void => {
    if (message === null) return this.events.lost(lost(`${this.name} has dropped this node's queue.`))
    const { content, fields, properties } = message
    if (content.length > 0) this.events.receive(fields.routingKey, content, String(properties.replyTo ?? ""))
  }

  private ask<A>(run: () => Promise<A>): Effect.Effect<A, BrokerError> {
    return Effect.tryPromise({ try: run, catch: () => lost(`${this.name} closed the connection.`) })
  }
}

/** Sets up a connection's channels, exchange and queue, and reports when it closes. */
const open = (url: BrokerUrl, events: DriverEvents) => async (model: ChannelModel): Promise<AmqpDriverConnection> => {
  const user = url.user ?? "guest"
  const failed = (error: unknown): void => {
    const known = errorOf(url.name, user, error)
    events.lost(known.reason === "unreachable" ? lost(`${url.name} closed the connection.`) : known)
  }
  model.on("error", failed).on("close", failed)
  const channel = await model.createChannel()
  const asking = await model.createConfirmChannel()
  for (const one of [channel, asking]) one.on("error", failed).on("close", () => failed(null))
  await channel.assertExchange(exchange, "direct", { durable: false })
  const { queue } = await channel.assertQueue("", { exclusive: true, durable: false, arguments: queueArguments })
  const connection = new AmqpDriverConnection(url.name, model, channel, asking, queue, events)
  await channel.consume(queue, connection.take, { noAck: true })
  return connection
}

/**
 * Waits for published messages to be written. The library takes a few event loop turns, and a close would overtake
 * them.
 */
const flushWrites = async (): Promise<void> => {
  for (let turn = 0; turn < 4; turn++) await new Promise<void>((done) => void setImmediate(done))
}

/** The AMQP driver for a URL. */
export const driver = (url: BrokerUrl): BrokerDriver => ({
  name: url.name,
  connect: (events) =>
    Effect.gen(function*() {
      const failed = (error: unknown) => errorOf(url.name, url.user ?? "guest", error)
      const model = yield* Effect.acquireRelease(
        Effect.tryPromise({
          try: () =>
            connect(
              {
                protocol: url.tls === true ? "amqps" : "amqp",
                hostname: url.host,
                port: url.port,
                username: url.user ?? "guest",
                password: url.password === null ? "guest" : Redacted.value(url.password),
                vhost: url.vhost,
                heartbeat: heartbeatSeconds
              },
              { noDelay: true, timeout: patienceMs, clientProperties: { product: "hostless" } }
            ),
          catch: failed
        }),
        (model) =>
          Effect.ignore(Effect.timeoutOption(Effect.tryPromise(() => flushWrites().then(() => model.close())), 500))
      )
      return yield* Effect.tryPromise({ try: () => open(url, events)(model), catch: failed })
    })
})
