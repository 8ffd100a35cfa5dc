/** A code block from docs/layers.md, with the declarations needed to type-check it. */
import { Effect, type Layer } from "effect"
import { BrokerSession } from "hostless/layers"
import { type Broker, BrokerError } from "hostless/services"

export const layer = (address: string): Layer.Layer<Broker, BrokerError> =>
  BrokerSession.layer({
    // Shown in messages, so leave out credentials.
    name: `redis://${address}`,
    connect: (events) =>
      Effect.gen(function*() {
        const redis = yield* Effect.acquireRelease(
          Effect.tryPromise({
            try: () => open(address),
            catch: () => new BrokerError({ reason: "unreachable", detail: `No Redis answers at ${address}.` })
          }),
          (redis) => Effect.promise(() => redis.close())
        )
        redis.onClose(() => events.lost(new BrokerError({ reason: "lost", detail: "Redis closed the connection." })))
        redis.onMessage((subject, bytes) => {
          const { datagram, from } = unpack(bytes)
          events.receive(subject, datagram, from)
        })
        return {
          // At most once. Never blocks: drop the datagram if it cannot be sent now.
          publish: (to, datagram, from) =>
            void redis.publish(to, pack(from, datagram)).then((receivers) => {
              if (receivers === 0) events.undelivered(from, to)
            }),
          // Completes when the broker confirms the subscription.
          subscribe: (subject) => ask(() => redis.subscribe(subject)),
          unsubscribe: (subject) => void redis.unsubscribe(subject),
          // Whether the subject has any subscriber, including this connection.
          isTaken: (subject) => ask(() => redis.numberOfSubscribers(subject).then((many) => many > 0))
        }
      })
  })

interface Redis {
  close(): Promise<void>
  onClose(listener: () => void): void
  onMessage(listener: (subject: string, bytes: Uint8Array) => void): void
  publish(subject: string, bytes: Uint8Array): Promise<number>
  subscribe(subject: string): Promise<void>
  unsubscribe(subject: string): Promise<void>
  numberOfSubscribers(subject: string): Promise<number>
}
declare const open: (address: string) => Promise<Redis>
declare const pack: (from: string, datagram: Uint8Array) => Uint8Array
declare const unpack: (bytes: Uint8Array) => { from: string; datagram: Uint8Array }
declare const ask: <A>(request: () => Promise<A>) => Effect.Effect<A, BrokerError>
