/**
 * Discovery through a broker. Announcements go to one subject that all nodes subscribe to, and answers to each node's
 * own.
 */
import { Effect, Layer } from "effect"
import { randomUUID } from "node:crypto"
import { Discovery, DiscoveryError } from "../../../services/Discovery.ts"
import { Broker } from "../../../services/network/Broker.ts"
import * as DiscoveryCore from "../discovery/DiscoveryCore.ts"
import { freshMac } from "../udp/DatagramsDgram.ts"

/** The subject for announcements, shared by all clusters and games. */
const everybody = "hostless.calls"

export interface Options {
  /** The address that this node announces. Nodes with a loopback address (127.x.y.z) find only each other. */
  readonly address: string
}

const make = Effect.fnUntraced(function*({ address }: Options) {
  const broker = yield* Broker
  const own = `hostless.node.${randomUUID()}`
  let called: Uint8Array | null = null
  const call = (): void => {
    if (called !== null) broker.publish(everybody, called, own)
  }
  const core = yield* DiscoveryCore.make<string>({
    address: () => address,
    broadcast: (say) => {
      called = say(address)
      call()
    },
    reply: (say, to) => {
      if (to.startsWith("hostless.node.")) broker.publish(to, say(address), own)
    },
    nameOf: (to) => to,
    mac: freshMac()
  })
  const taker = {
    receive: (datagram: Uint8Array, from: string) => core.receive(datagram, from, null),
    undelivered: () => {}
  }
  for (const subject of [own, everybody]) {
    const subscribed = Effect.mapError(
      broker.subscribe(subject, taker),
      ({ detail }) => new DiscoveryError({ reason: "network", detail })
    )
    yield* Effect.acquireRelease(subscribed, (end) => Effect.sync(end))
  }
  // Announce again as soon as the broker is back.
  yield* Effect.acquireRelease(Effect.sync(() => broker.onReturn(call)), (end) => Effect.sync(end))
  return core.service
})

/** Provides `Discovery` through the broker. Fails with `DiscoveryError` if the broker refuses its subscriptions. */
export const layer = (options: Options): Layer.Layer<Discovery, DiscoveryError, Broker | DiscoveryCore.Needs> =>
  Layer.scoped(Discovery, make(options))
