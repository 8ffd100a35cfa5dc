/** Forged announcements of nodes that do not exist. Two honest nodes still connect, and no third party is flooded. */
import { assert, it } from "@effect/vitest"
import { Context, Effect, Layer, Logger, LogLevel, type Scope, Stream } from "effect"
import { createSocket, type Socket } from "node:dgram"
import { type AddressInfo, createServer } from "node:net"
import * as DiscoveryTable from "../../../../src/layers/network/discovery/DiscoveryTable.ts"
import * as DiscoveryUdp from "../../../../src/layers/network/discovery/DiscoveryUdp.ts"
import * as BeatChannelNone from "../../../../src/layers/network/health/BeatChannelNone.ts"
import * as NodeIdentityFixed from "../../../../src/layers/network/identity/NodeIdentityFixed.ts"
import * as PeerLinksTcp from "../../../../src/layers/network/links/PeerLinksTcp.ts"
import * as MessageQueuesBounded from "../../../../src/layers/network/queues/MessageQueuesBounded.ts"
import { type Announcement, protocolVersion } from "../../../../src/protocol/Discovery.ts"
import { Application } from "../../../../src/services/node/Application.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import { PeerLinks } from "../../../../src/services/PeerLinks.ts"
import { idOf } from "../../../../src/tools/transportkit/LinkNodes.ts"

const [honest, thirdParty] = [["127.0.4.1", "127.0.4.2"], "127.0.4.200"] as const

const node = Effect.fnUntraced(function*(n: 1 | 2, discoveryPort: number, cluster: string) {
  const address = honest[n - 1]!
  const context = yield* Layer.build(
    PeerLinksTcp.layer({ address, port: 0 }).pipe(
      Layer.provideMerge(Layer.merge(DiscoveryUdp.layer({ address, port: discoveryPort }), BeatChannelNone.layer)),
      Layer.provideMerge(Layer.mergeAll(
        MessageQueuesBounded.layer,
        NodeIdentityFixed.layer({ peerId: idOf(n) }),
        ClusterConfig.layer({ cluster }),
        Application.layer({ name: "none", version: 1 })
      ))
    )
  )
  return Context.get(context, PeerLinks)
})

/** Shares its port, because other tests run in parallel. */
const socketAt = (address: string, port = 0): Effect.Effect<Socket, never, Scope.Scope> =>
  Effect.acquireRelease(
    Effect.async<Socket>((resume) => {
      const socket = createSocket({ type: "udp4", reuseAddr: true })
      socket.bind({ address, port }, () => {
        socket.setBroadcast(true)
        resume(Effect.succeed(socket))
      })
    }),
    (socket) => Effect.async<void>((resume) => void socket.close(() => resume(Effect.void)))
  )

/** An uninvolved third party that counts incoming connections. */
const bystander = Effect.gen(function*() {
  let dials = 0
  const server = createServer((socket) => {
    dials += 1
    socket.on("error", () => {}).destroy()
  })
  yield* Effect.acquireRelease(
    Effect.async<void>((resume) => void server.listen(0, thirdParty, () => resume(Effect.void))),
    () => Effect.async<void>((resume) => void server.close(() => resume(Effect.void)))
  )
  return { port: (server.address() as AddressInfo).port, dials: () => dials }
})

/** The i-th datagram of a flood, and its source among `addresses` addresses. */
interface Flood {
  readonly addresses: ReadonlyArray<string>
  readonly say: (i: number, port: number) => Partial<Announcement>
}
const many = Array.from({ length: 400 }, (_, i) => `127.0.${5 + (i >> 8)}.${i & 255}`)
const invented = (i: number): Partial<Announcement> => ({ peerId: idOf(1_000 + i % 300) })

const floods: Readonly<Record<string, Flood>> = {
  "300 invented nodes at the address of somebody else": {
    addresses: [thirdParty],
    say: (i, port) => ({ ...invented(i), port })
  },
  "as many at each of its ports, which come and go": {
    addresses: [thirdParty],
    say: (i, port) => ({ peerId: idOf(1_000 + (i >> 1)), port, kind: i % 2 === 0 ? "announce" : "bye" })
  },
  "nodes at hundreds of addresses": { addresses: [thirdParty, ...many], say: (i, port) => ({ ...invented(i), port }) },
  "other nodes at the addresses of the honest ones": {
    addresses: honest,
    say: (i) => ({ ...invented(i), port: 1 + i % 60_000 })
  },
  "the honest ones elsewhere, and their farewells": {
    addresses: [...honest, thirdParty],
    say: (i, port) => ({ peerId: idOf(1 + i % 2), port, kind: i % 3 === 0 ? "announce" : "bye" })
  },
  "other clusters": { addresses: [thirdParty, ...many], say: (i) => ({ ...invented(i), cluster: `c${i}` }) }
}

/** The number of datagrams sent before the second node starts, and per 5 ms interval. */
const [before, perTurn] = [600, 4]

/** Asserts that two honest nodes connect during the flood, and that the third party is rarely dialled. */
const meet = Effect.fnUntraced(function*(name: string, cluster: string, { addresses, say }: Flood) {
  const portOf = Effect.scoped(Effect.map(socketAt(honest[0]), (socket) => socket.address().port))
  const [discoveryPort, theirs] = [yield* portOf, yield* portOf]
  const { dials, port } = yield* bystander
  const sockets = yield* Effect.forEach(addresses, (address) => socketAt(address, theirs))
  let sent = 0
  const announcement = (i: number): Announcement => ({
    hostless: protocolVersion,
    kind: "announce",
    cluster,
    game: "none",
    peerId: idOf(9),
    name: "nobody",
    address: thirdParty,
    port: 9,
    clientPort: null,
    ...say(i, port)
  })
  const speak = Effect.sync(() => {
    for (let i = 0; i < perTurn; i++, sent++) {
      const datagram = DiscoveryTable.encode(announcement(sent))
      sockets[sent % sockets.length]!.send(datagram, discoveryPort, "127.255.255.255", () => {})
    }
  })
  const first = yield* node(1, discoveryPort, cluster)
  yield* Effect.forkScoped(Effect.forever(Effect.zipRight(speak, Effect.sleep(5))))
  yield* Effect.repeat(Effect.sleep(5), { until: () => sent >= before })
  const second = yield* node(2, discoveryPort, cluster)
  for (const links of [first, second]) {
    const met = Stream.filter(links.changes, (change) => change._tag === "up" && change.peer.address !== thirdParty)
    yield* Effect.timeoutFail(Stream.runHead(met), {
      duration: 30_000,
      onTimeout: () => new Error(`they do not meet: ${name}`)
    })
  }
  assert.isAtMost(dials(), 100, name)
})

// Each case mostly waits, so they run concurrently.
it.scopedLive("two nodes connect despite forged announcements, and no third party is flooded", () =>
  Effect.forEach(
    Object.entries(floods),
    ([name, flood], i) => Effect.scoped(meet(name, `flood-${i}`, flood)),
    { concurrency: "unbounded", discard: true }
  ).pipe(Logger.withMinimumLogLevel(LogLevel.None)))
