// The marked block is from docs/write-your-own-transport.md. The rest is what that page leaves to the reader.
import { ask, open, pack, unpack } from "./redis.js"

// begin block
import { Effect, Layer } from "effect"
import { BrokerSession } from "hostless/layers"
import { type Broker, BrokerError } from "hostless/services"

export const layer = (address: string): Layer.Layer<Broker, BrokerError> =>
  BrokerSession.layer({
    // For people: nothing of the credentials.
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
          // At most once. Never waits: what cannot be sent now is dropped.
          publish: (to, datagram, from) =>
            void redis.publish(to, pack(from, datagram)).then((receivers) => {
              if (receivers === 0) events.undelivered(from, to)
            }),
          // Done when the broker has confirmed it.
          subscribe: (subject) => ask(() => redis.subscribe(subject)),
          unsubscribe: (subject) => void redis.unsubscribe(subject),
          // Whether anybody, this connection included, subscribes to it.
          isTaken: (subject) => ask(() => redis.numberOfSubscribers(subject).then((many) => many > 0))
        }
      })
  })
// end block
