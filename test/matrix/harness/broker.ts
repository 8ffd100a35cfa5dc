/** A broker in memory and in virtual time. The drivers for NATS and RabbitMQ have their own tests, in test/journeys/broker. */
import { Effect, Layer } from "effect"
import * as DiscoveryBroker from "../../../src/layers/network/broker/DiscoveryBroker.ts"
import * as PeerLinksBroker from "../../../src/layers/network/broker/PeerLinksBroker.ts"
import * as BeatChannelNone from "../../../src/layers/network/health/BeatChannelNone.ts"
import type { VirtualLan } from "../../../src/layers/node/virtual/VirtualLan.ts"
import { Broker, type SubjectTaker } from "../../../src/services/network/Broker.ts"
import type { Thread, World } from "../../layers/tab/evenings/World.ts"
import type { Cuts } from "./Cuts.ts"

/** Returns a function that gives a process the transport of `--transport nats://…`, in place of the LAN's. */
export const brokerIn = (world: World, cuts: Cuts) => {
  const subscriptions = new Set<{ subject: string; taker: SubjectTaker; node: string; thread: Thread }>()
  const of = (name: string) => [...subscriptions].filter((one) => one.subject === name && one.thread.process.isRunning)
  return (lan: VirtualLan, node: string, thread: Thread, address: string): VirtualLan => {
    const broker = Layer.succeed(Broker, {
      name: "memory",
      flush: () => {},
      publish: (to, datagram, from) => {
        if (!thread.process.isRunning) return
        const copy = datagram.slice()
        world.after(2, () => {
          for (const one of of(to)) {
            if (!cuts.separate(node, one.node)) one.thread.post(() => one.taker.receive(copy, from))
          }
          if (of(to).length === 0) { for (const one of of(from)) thread.post(() => one.taker.undelivered(to)) }
        })
      },
      subscribe: (subject, taker) =>
        Effect.sync(() => {
          const subscription = { subject, taker, node, thread }
          subscriptions.add(subscription)
          return () => void subscriptions.delete(subscription)
        }),
      isTaken: (subject) => Effect.sync(() => of(subject).length > 0),
      nowMs: thread.clock.nowMs,
      after: thread.clock.after,
      onReturn: () => () => {}
    })
    return {
      ...lan,
      links: Layer.orDie(Layer.provide(PeerLinksBroker.layer({ address }), broker)) as VirtualLan["links"],
      discovery: Layer.orDie(Layer.provide(DiscoveryBroker.layer({ address }), broker)) as VirtualLan["discovery"],
      heartbeats: BeatChannelNone.layer
    }
  }
}
