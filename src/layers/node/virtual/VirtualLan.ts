/**
 * An in-memory LAN for tests, running the real link protocol, discovery and heartbeats. Latency is measured on Effect's
 * `Clock`, so a `TestClock` controls it.
 */
import { Context, Duration, Effect, Layer, type Scope } from "effect"
import { wordToHex } from "../../../protocol/Bytes.ts"
import type { Format } from "../../../protocol/Frame.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { Discovery } from "../../../services/Discovery.ts"
import { BeatChannel } from "../../../services/network/BeatChannel.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import type { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import * as DiscoveryCore from "../../network/discovery/DiscoveryCore.ts"
import * as BeatChannelNone from "../../network/health/BeatChannelNone.ts"
import * as HeartbeatIntake from "../../network/health/HeartbeatIntake.ts"
import type { LinkEnd, Wire } from "../../network/links/Link.ts"
import type { LinkNeeds } from "../../network/links/LinkPlace.ts"
import * as PeerLinksUdp from "../../network/links/PeerLinksUdp.ts"
import * as Transport from "../../network/links/Transport.ts"
import type { Datagrams } from "../../network/udp/Datagrams.ts"
import * as VirtualDatagrams from "./VirtualDatagrams.ts"
import type { Handlers, Neighbour, VirtualMachine, VirtualSocket } from "./VirtualMachine.ts"
import { type Stats, VirtualNetwork } from "./VirtualNetwork.ts"
import { type Conditions, wholeCable } from "./VirtualPaths.ts"

export interface Options {
  /**
   * The one-way latency between nodes, in milliseconds.
   * @default 1
   */
  readonly latencyMs?: number
  /**
   * The format in which nodes write frames.
   * @default "msgpack"
   */
  readonly format?: Format
  /**
   * The transport for links: `tcp` for reliable streams, or `udp` for datagrams as in `PeerLinksUdp`.
   * @default "tcp"
   */
  readonly transport?: "tcp" | "udp"
  /**
   * The source of random numbers, 0 ≤ x < 1.
   * @default a generator with a fixed seed
   */
  readonly chance?: () => number
  /**
   * Schedules a callback after `afterNanos` on the `Clock`.
   * @default a sleeping fiber
   */
  readonly timer?: (afterNanos: number, run: () => void) => void
  /**
   * Whether streams resume after a cut only when TCP's retransmission backoff would let them, rather than at once.
   * @default false
   */
  readonly backsOff?: boolean
}

/**
 * A virtual LAN. Its layers attach the node whose identity they are given. Build each node separately, with its own
 * `Layer.build` or `ManagedRuntime`, because layers are memoised within one build.
 */
export interface VirtualLan {
  readonly discovery: Layer.Layer<Discovery, never, DiscoveryCore.Needs>
  readonly links: Layer.Layer<PeerLinks, never, LinkNeeds>
  /** The heartbeat channel. With the `udp` transport it is unused, because the links carry the heartbeats. */
  readonly heartbeats: Layer.Layer<BeatChannel, never, NodeIdentity | ClusterConfig>
  /** Adds the machine with this id to the LAN until the scope closes. */
  readonly join: (id: PeerId) => Effect.Effect<VirtualMachine, never, Scope.Scope>
  readonly datagrams: (machine: VirtualMachine) => Datagrams
  /**
   * Cuts the connection between two nodes in both directions. Datagrams are lost and streams are held. Links are not
   * closed.
   */
  readonly cut: (a: PeerId, b: PeerId) => Effect.Effect<void>
  /** Cuts only the direction from `from` to `to`. */
  readonly cutOneWay: (from: PeerId, to: PeerId) => Effect.Effect<void>
  /** Undoes `cut` and `cutOneWay` in both directions. Held streams resume. */
  readonly heal: (a: PeerId, b: PeerId) => Effect.Effect<void>
  /** Unplugs a node, cutting it off from all others. */
  readonly detach: (peer: PeerId) => Effect.Effect<void>
  readonly attach: (peer: PeerId) => Effect.Effect<void>
  /**
   * Kills a node's process. Every peer that can reach it immediately sees its link go `down` with `reset`. Whatever
   * still runs in its scope has no effect, so the scope can be closed later. A node with the same id may join again.
   */
  readonly crash: (peer: PeerId) => Effect.Effect<void>
  /** Changes the network conditions for everything sent from now on. Omitted fields keep their values. */
  readonly setConditions: (conditions: Partial<Conditions>) => Effect.Effect<void>
  readonly stats: Effect.Effect<Stats>
  /** The underlying network, for tests that inject raw traffic. */
  readonly network: VirtualNetwork
}

/** The heartbeat port of virtual nodes. Its value is arbitrary. */
const beatPort = 43235

const joined = (network: VirtualNetwork, id: PeerId): Effect.Effect<VirtualMachine, never, Scope.Scope> =>
  Effect.acquireRelease(
    Effect.sync(() => network.join(id)),
    (machine) => Effect.sync(() => network.leave(machine))
  )

/** The id of a node's machine, if that is not the node's own id: two machines can then run nodes with the same id. */
export class MachineId extends Context.Reference<MachineId>()("hostless/VirtualLan/MachineId", {
  defaultValue: (): PeerId | null => null
}) {}

const member = (network: VirtualNetwork): Effect.Effect<VirtualMachine, never, Scope.Scope | NodeIdentity> =>
  Effect.flatMap(Effect.all([NodeIdentity, MachineId]), ([{ peerId }, machine]) => joined(network, machine ?? peerId))

/** Installs one of a machine's handlers until the scope closes. */
export const take = <E extends keyof Handlers>(machine: VirtualMachine, name: E, heard: VirtualMachine[E]) =>
  Effect.acquireRelease(
    Effect.sync(() => void (machine[name] = heard)),
    () => Effect.sync(() => machine[name] = null as VirtualMachine[E])
  )

/** Calls `moved` when the machine's addresses change, until the scope closes. */
const watchMoves = (machine: VirtualMachine, moved: () => void) =>
  Effect.acquireRelease(
    Effect.sync(() => void machine.onMoved.add(moved)),
    () => Effect.sync(() => machine.onMoved.delete(moved))
  )

const discovery = (network: VirtualNetwork) =>
  Layer.scoped(
    Discovery,
    Effect.gen(function*() {
      const machine = yield* member(network)
      /** Sends a discovery datagram, built for the local address that reaches `to`. */
      const send = (encodeFor: (from: string) => Uint8Array, to: Neighbour, isAnswer: boolean): void => {
        const from = { machine, address: machine.towards(to.address) }
        network.datagram(machine, to, "announcement", encodeFor(from.address), (bytes) => {
          if (isAnswer && to.machine.onAnswer !== null) to.machine.onAnswer(bytes, from.address)
          else to.machine.onAnnouncement?.(bytes, from)
        })
      }
      const core = yield* DiscoveryCore.make<Neighbour>({
        address: () => machine.place.address,
        broadcast: (encodeFor) => {
          for (const other of network.neighbours(machine)) send(encodeFor, other, false)
        },
        reply: (encodeFor, to) => send(encodeFor, to, true),
        nameOf: ({ address }) => address,
        mac: VirtualDatagrams.macOf(machine)
      })
      yield* take(machine, "onAnnouncement", (datagram, from) => core.receive(datagram, from, from.address))
      yield* watchMoves(machine, core.moved)
      return core.service
    })
  )

const heartbeats = (network: VirtualNetwork) =>
  Layer.scoped(
    BeatChannel,
    Effect.gen(function*() {
      const machine = yield* member(network)
      const intake = yield* HeartbeatIntake.make
      yield* take(machine, "onHeartbeat", intake.receive)
      return {
        port: beatPort,
        send: (to, heartbeat) =>
          Effect.sync(() => {
            const datagram = to.beatPort === null ? null : intake.encode(to.peerId, heartbeat)
            if (datagram === null) return false
            const other = network.at(to.address)
            if (other !== null) {
              const there = { machine: other, address: to.address }
              network.datagram(machine, there, "beat", datagram, (bytes) => other.onHeartbeat?.(bytes))
            }
            return true
          }),
        protect: intake.protect,
        take: intake.take,
        rejected: intake.rejected
      }
    })
  )

const wireOf = (socket: VirtualSocket, end: LinkEnd): Wire => {
  const flush = (): void => {
    if (!socket.full) { for (const frame of end.outbox.takeAll()) socket.write(frame) }
  }
  socket.handler = { receive: end.receive.bind(end), ended: end.ended.bind(end), drained: flush }
  return {
    remote: socket.other.address,
    ends: { here: socket.address, there: socket.other.address },
    wake: flush,
    end: () => {
      for (const frame of end.outbox.takeAll()) socket.write(frame)
      socket.end()
    },
    destroy: () => socket.end()
  }
}

/** Generates nonces that are unique across all machines. */
const noncesOf = ({ peerId }: VirtualMachine): () => string => {
  let nonces = 0
  return () => peerId.replaceAll("-", "").slice(0, 24) + wordToHex(++nonces)
}

const udpLinks = (network: VirtualNetwork, format: Format, datagrams: VirtualLan["datagrams"]) =>
  Layer.scoped(
    PeerLinks,
    Effect.gen(function*() {
      const machine = yield* member(network)
      const { address } = machine.place
      const { mesh, service } = yield* Effect.orDie(
        PeerLinksUdp.makeOn({ datagrams: datagrams(machine), nonce: noncesOf(machine) }, { address, format })
      )
      yield* watchMoves(machine, () => mesh.moved((address) => machine.has(address)))
      return service
    })
  )

const tcpLinks = (network: VirtualNetwork, format: Format) =>
  Layer.scoped(
    PeerLinks,
    Effect.gen(function*() {
      const machine = yield* member(network)
      let taken: VirtualMachine["onConnection"] = null
      yield* take(machine, "onConnection", (socket) => taken?.(socket))
      const transport: Transport.Transport<VirtualSocket> = {
        place: machine.place,
        listen: (next) => {
          taken = next
        },
        connect: (place, connected, failed) => network.connect(machine, place, connected, failed),
        wire: wireOf
      }
      const mesh = yield* Effect.orDie(Transport.make(transport, { format, nonce: noncesOf(machine) }))
      yield* watchMoves(machine, () => mesh.moved((address) => machine.has(address)))
      return mesh.service()
    })
  )

/** Marsaglia's xorshift32. */
const xorshift = (seed: number) => {
  let x = seed
  return (): number => {
    x ^= x << 13
    x ^= x >>> 17
    x ^= x << 5
    return (x >>> 0) / 0x1_0000_0000
  }
}

/**
 * Creates an empty LAN with no faults. Add nodes with `VirtualNode.start`.
 *
 * @example
 * ```ts
 * const program = Effect.gen(function*() {
 *   const lan = yield* VirtualLan.make({ latencyMs: 5 })
 *   const a = yield* VirtualNode.start(lan, { rank: 1, game: MyGame })
 *   const b = yield* VirtualNode.start(lan, { rank: 2, game: MyGame })
 *   yield* lan.cut(a.peerId, b.peerId)
 * }).pipe(Effect.scoped)
 * ```
 */
export const make = Effect.fnUntraced(function*(
  {
    backsOff = false,
    chance = xorshift(0x2545f491),
    format = "msgpack",
    latencyMs = 1,
    timer,
    transport = "tcp"
  }: Options = {}
): Effect.fn.Return<VirtualLan, never, Scope.Scope> {
  const clock = yield* Effect.clock
  const fork = yield* runner("virtual LAN")
  const after = timer ?? ((nanos, run) => {
    fork(Effect.zipRight(Effect.sleep(Duration.millis(nanos / 1e6)), Effect.sync(run)))
  })
  const network: VirtualNetwork = new VirtualNetwork(
    () => Number(clock.unsafeCurrentTimeNanos()),
    (at, nanos) => after(nanos, () => network.agenda.run(at)),
    chance
  )
  network.conditions = { ...wholeCable, latencyMs }
  network.backsOff = backsOff
  const datagrams = (machine: VirtualMachine) =>
    VirtualDatagrams.make(network, machine, () => Math.floor(chance() * 0x1_0000_0000))
  return {
    discovery: discovery(network),
    links: transport === "udp" ? udpLinks(network, format, datagrams) : tcpLinks(network, format),
    heartbeats: transport === "udp" ? BeatChannelNone.layer : heartbeats(network),
    join: (id) => joined(network, id),
    datagrams,
    cut: (a, b) =>
      Effect.sync(() => {
        network.cut(a, b)
        network.cut(b, a)
      }),
    cutOneWay: (from, to) => Effect.sync(() => network.cut(from, to)),
    heal: (a, b) =>
      Effect.sync(() => {
        network.heal(a, b)
        network.heal(b, a)
      }),
    detach: (peer) => Effect.sync(() => network.cut(peer, null)),
    attach: (peer) => Effect.sync(() => network.heal(peer, null)),
    crash: (peer) => Effect.sync(() => network.crash(peer)),
    setConditions: (conditions) =>
      Effect.sync(() => {
        network.conditions = { ...network.conditions, ...conditions }
      }),
    stats: Effect.sync(() => network.stats()),
    network
  }
})
