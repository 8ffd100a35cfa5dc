/**
 * Discovery by UDP broadcast.
 *
 * A node receives broadcasts on the discovery port, which it shares with other nodes on this machine. Another socket, on
 * this node's address and a free port, sends announcements and receives the replies.
 */
import { Deferred, Effect, Layer, Schedule } from "effect"
import type { RemoteInfo, Socket } from "node:dgram"
import { usualPorts } from "../../../protocol/Ports.ts"
import { Discovery, DiscoveryError } from "../../../services/Discovery.ts"
import { runner, supervised } from "../../../services/node/Supervisor.ts"
import * as Networks from "../sockets/Networks.ts"
import { freshMac } from "../udp/DatagramsDgram.ts"
import * as UdpSocket from "../udp/UdpSocket.ts"
import * as DiscoveryCore from "./DiscoveryCore.ts"

export interface Options {
  /**
   * The local IPv4 address on whose network to broadcast. `0.0.0.0` means every network, including those that the
   * machine joins later.
   */
  readonly address: string
  /**
   * The discovery port. It must be the same on all nodes of a cluster.
   * @default usualPorts.discovery
   */
  readonly port?: number | undefined
}

/** The backoff for reopening a failed socket. */
const reopen = Schedule.exponential("100 millis").pipe(Schedule.union(Schedule.spaced("2 seconds")), Schedule.jittered)

const discoveryError = (address: string, port: number, at: string, error: NodeJS.ErrnoException): DiscoveryError => {
  const because = (reason: DiscoveryError["reason"], detail: string) => new DiscoveryError({ reason, detail })
  switch (error.code) {
    case "EADDRINUSE":
    case "EACCES":
      return because(
        "port",
        `UDP port ${port} is taken by another program that does not share it. Choose another port and use it on all nodes.`
      )
    case "EADDRNOTAVAIL":
      return because("address", `${address} is not an address of this machine. Choose one that is.`)
    default:
      return because("network", `Cannot listen for announcements on UDP ${at}: ${error.message}`)
  }
}

type Receive = (datagram: Uint8Array, from: RemoteInfo) => void

/**
 * A socket that is bound to a node's address gets no broadcasts. Linux lets a second one bind to that network's broadcast
 * address. Elsewhere, and on a network that has none, it takes the wildcard.
 */
const openListeners = (address: string, port: number) => {
  const at = (one: string) => UdpSocket.open({ address: one, port, shared: true })
  const everywhere = Effect.all([at(Networks.everywhere)])
  if (address === Networks.everywhere || process.platform !== "linux") return everywhere
  const broadcasts = Networks.networksOf(address).map(Networks.broadcastOf)
  return Effect.forEach(new Set([...broadcasts, address]), at).pipe(
    Effect.catchIf(({ code }) => code === "EADDRNOTAVAIL", () => everywhere)
  )
}

const openSockets = Effect.fnUntraced(function*(address: string, port: number, receive: Receive) {
  const broken = yield* Deferred.make<string>()
  const fail = (error: Error): void => Deferred.unsafeDone(broken, Effect.succeed(error.message))
  const opened = (socket: Socket): Socket => socket.on("message", receive).on("error", fail)
  const listeners = yield* openListeners(address, port).pipe(
    Effect.mapError((error) => discoveryError(address, port, `port ${port}`, error))
  )
  const speaker = yield* UdpSocket.open({ address, port: 0, broadcast: true }).pipe(
    Effect.mapError((error) => discoveryError(address, port, address, error))
  )
  for (const listener of listeners) opened(listener)
  return { speaker: opened(speaker), broken }
})

const make = Effect.fnUntraced(function*(options: Options) {
  const { address, port = usualPorts.discovery } = options
  const run = yield* runner("discovery")
  let speaker: Socket | null = null

  const send = (datagram: Uint8Array, to: string, toPort: number): void => {
    speaker?.send(datagram, toPort, to, (error) => {
      // The interface may come back, and the next announcement will try again.
      if (error !== null) run(Effect.logDebug("announcement not sent", { to, detail: error.message }))
    })
  }
  let networks = Networks.networksOf(address)
  const core = yield* DiscoveryCore.make<RemoteInfo>({
    address: () => networks[0]?.address ?? address,
    broadcast: (say) => {
      for (const network of networks) send(say(network.address), Networks.broadcastOf(network), port)
    },
    reply: (say, { address: to, port }) => send(say(Networks.addressTowards(address, to, networks)), to, port),
    nameOf: ({ address, port }) => `${address}:${port}`,
    mac: freshMac()
  })
  yield* Networks.watch(address, (now) => {
    networks = now
    core.moved()
  })

  // If a socket fails, all are closed and reopened.
  const opened = yield* Deferred.make<void, DiscoveryError>()
  const turn = Effect.scoped(Effect.gen(function*() {
    const turn = yield* openSockets(address, port, (datagram, from) => core.receive(datagram, from, from.address))
    speaker = turn.speaker
    yield* Deferred.succeed(opened, undefined)
    const detail = yield* Deferred.await(turn.broken).pipe(Effect.ensuring(Effect.sync(() => speaker = null)))
    yield* Effect.logWarning("discovery socket failed; reopening it", { detail })
  }))
  // If the first attempt fails, the layer fails. The fiber must not end too, or that would be reported as a crash.
  const first = Effect.catchAll(turn, (error) => Effect.zipRight(Deferred.fail(opened, error), Effect.never))
  const again = Effect.tapError(turn, (error) => Effect.logDebug("discovery", { detail: error.detail }))
  yield* supervised("discovery sockets", Effect.zipRight(first, Effect.repeat(Effect.ignore(again), reopen)))
  yield* Deferred.await(opened)
  return core.service
})

/**
 * Provides `Discovery` by UDP broadcast. Fails with `DiscoveryError` if the address or port cannot be bound.
 *
 * @example
 * ```ts
 * const discovery = DiscoveryUdp.layer({ address: "0.0.0.0" })
 * ```
 */
export const layer = (options: Options): Layer.Layer<Discovery, DiscoveryError, DiscoveryCore.Needs> =>
  Layer.scoped(Discovery, make(options))
