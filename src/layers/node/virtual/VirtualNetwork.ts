/**
 * An in-memory network with lossy datagrams, reliable byte streams, network faults and crashes. It is synchronous, and
 * deterministic for a given random source.
 */
import type { PeerId } from "../../../protocol/Ids.ts"
import type { Place } from "../../../services/Discovery.ts"
import { VirtualAgenda } from "./VirtualAgenda.ts"
import {
  type Cables,
  isSecond,
  type Neighbour,
  secondNetwork,
  VirtualMachine,
  VirtualSocket
} from "./VirtualMachine.ts"
import { type Conditions, VirtualPaths, wholeCable } from "./VirtualPaths.ts"

/** The initial retry delay for a connection attempt across a cut. It doubles on each retry (RFC 6298). */
const synAgainNanos = 1_000_000_000

interface Network extends Cables {
  readonly conditions: Conditions
  at(address: string): VirtualMachine | null
}

interface DialEvents {
  /** The target has accepted the connection. The dialler does not know yet. */
  readonly opened: () => void
  readonly connected: (socket: VirtualSocket) => void
  readonly refused: (detail: string) => void
}

/**
 * Opens a stream connection on a virtual network, as TCP's handshake does. Returns a function that cancels the attempt.
 */
const dial = (
  network: Network,
  from: VirtualMachine,
  to: Place,
  { connected, opened, refused }: DialEvents
): () => void => {
  let waiting = true
  const target = () => network.at(to.address)
  const arrival = () => {
    const machine = target()
    return machine === null
      ? network.agenda.nowNanos() + network.conditions.latencyMs * 1e6
      : network.arrival(from, machine, 64)
  }
  let againNanos = synAgainNanos
  const attempt = (now: number): void => {
    if (!waiting || !from.isAlive) return
    const machine = target()
    if (
      machine !== null &&
      (network.isCut(from, machine, to.address) || network.isCut(machine, from, from.towards(to.address)))
    ) {
      network.agenda.post(now + againNanos, attempt)
      againNanos *= 2
      return
    }
    const nobody = machine === null || machine.place.port !== to.port
      || (machine.isRunning && machine.onConnection === null)
    if (nobody) {
      return network.agenda.post(arrival(), () =>
        from.enter(() => {
          if (waiting) refused("connection refused")
        }))
    }
    const near = new VirtualSocket(network, from, from.towards(to.address))
    const far = new VirtualSocket(network, machine, to.address)
    near.other = far
    far.other = near
    from.sockets.add(near)
    machine.sockets.add(far)
    opened()
    machine.enter(() => machine.onConnection?.(far))
    network.agenda.post(arrival(), () =>
      from.enter(() => {
        if (waiting) connected(near)
        else near.end()
      }))
  }
  network.agenda.post(arrival(), attempt)
  return () => {
    waiting = false
  }
}

export interface Stats {
  readonly datagrams: number
  readonly datagramsLost: number
  readonly connections: number
  /** The number of frames delivered on streams. `bytes` is their total size. */
  readonly frames: number
  readonly bytes: number
}

export type DatagramKind = "announcement" | "beat" | "link"

/** A record of one delivery. `bytes` is only valid during the callback. */
export interface Delivery {
  readonly kind: DatagramKind | "frame"
  readonly from: PeerId
  readonly to: PeerId
  readonly bytes: Uint8Array
}

/** How long a process takes to notice that its machine's address has changed. */
const noticedNanos = 100_000_000

export class VirtualNetwork implements Cables {
  readonly agenda: VirtualAgenda
  /** The conditions on all paths that have none of their own. */
  conditions: Conditions = wholeCable
  /** If set, returns the conditions in each direction, instead of `conditions`. */
  pathOf: ((from: PeerId, to: PeerId) => Conditions) | null = null
  backsOff = false
  /** If set, is called with each delay that retransmissions cause, which then does not count as congestion. */
  onResend: ((lateMs: number) => void) | null = null
  /** Called for every delivery. */
  onDelivery: ((delivery: Delivery) => void) | null = null
  /** Called for everything sent. The function that it returns is called when the data arrives or is lost. */
  onSend: Cables["onSend"] = null
  /** If set, rewrites each frame before it is sent. */
  tamper: ((from: PeerId, frame: Uint8Array) => Uint8Array) | null = null
  /** If set, returns the extra delay of each frame and datagram as it is sent. Later frames of a stream wait behind it. */
  lateMsOf: ((sent: Delivery) => number) | null = null
  private readonly machines = new Map<PeerId, VirtualMachine>()
  private readonly addresses = new Map<PeerId, string>()
  /** Machines whose process has ended, by address. They refuse traffic until a new process starts there. */
  private readonly left = new Map<string, VirtualMachine>()
  private readdressed = 0
  /** The peers that each machine cannot send to. A null entry cuts it off from all peers, in both directions. */
  private readonly cuts = new Map<PeerId, Set<PeerId | null>>()
  private readonly paths: VirtualPaths
  private readonly counts = { datagrams: 0, datagramsLost: 0, connections: 0, frames: 0, bytes: 0 }
  /** Sockets of ended processes that still have data in flight. */
  private readonly orphans = new Set<VirtualSocket>()

  /** `chance` returns random numbers, 0 ≤ x < 1. */
  constructor(
    nowNanos: () => number,
    wake: (at: number, afterNanos: number) => void,
    private readonly chance: () => number
  ) {
    this.agenda = new VirtualAgenda(nowNanos, wake)
    this.paths = new VirtualPaths(nowNanos, chance)
  }

  // ---------------------------------------------------------------------------------------------------- machines

  /** Returns a node's machine, creating it if necessary. A crashed machine is replaced at the same address. */
  join(peerId: PeerId): VirtualMachine {
    let machine = this.machines.get(peerId)
    if (machine === undefined) {
      const n = this.addresses.size + 1
      const address = this.addresses.get(peerId) ?? `10.0.${n >> 8}.${n & 255}`
      this.addresses.set(peerId, address)
      machine = new VirtualMachine(peerId, { address, port: 43234 })
      this.machines.set(peerId, machine)
      this.left.delete(address)
    }
    machine.users += 1
    return machine
  }

  /**
   * Gives a machine a new address. Its process notices shortly, and peers are not notified. Returns false if the
   * machine does not exist.
   */
  readdress(peerId: PeerId): boolean {
    const machine = this.machines.get(peerId)
    if (machine === undefined) return false
    const n = ++this.readdressed
    const address = `10.1.${n >> 8}.${n & 255}`
    this.addresses.set(peerId, address)
    machine.place = { ...machine.place, address }
    this.notice(machine)
    return true
  }

  /**
   * Attaches a machine to a second network, which is never cut, or detaches it. Its process notices shortly. Returns
   * false if nothing changes or the machine does not exist.
   */
  inSecondNetwork(peerId: PeerId, isIn: boolean): boolean {
    const machine = this.machines.get(peerId)
    if (machine === undefined || isIn === (machine.second !== null)) return false
    const n = ++this.readdressed
    machine.second = isIn ? `${secondNetwork}${n >> 8}.${n & 255}` : null
    this.notice(machine)
    return true
  }

  private notice(machine: VirtualMachine): void {
    this.agenda.post(this.agenda.nowNanos() + noticedNanos, () => {
      machine.enter(() => machine.onMoved.forEach((moved) => moved()))
    })
  }

  /** Releases one user of a machine. The last one ends its process. */
  leave(machine: VirtualMachine): void {
    machine.users -= 1
    if (machine.users > 0 || this.machines.get(machine.peerId) !== machine) return
    this.machines.delete(machine.peerId)
    this.left.set(machine.place.address, machine)
    // Data that was already sent still arrives, unless the path is cut.
    machine.die()
    for (const socket of machine.sockets) if (socket.inFlight > 0) this.orphans.add(socket)
  }

  /**
   * Kills a process, so that nothing it does has any effect. Its connections are reset at once or, with `torn`, after a
   * random part of the data in flight.
   */
  crash(peerId: PeerId, { torn = false }: { readonly torn?: boolean } = {}): void {
    const machine = this.machines.get(peerId)
    if (machine === undefined) return
    machine.die()
    this.machines.delete(peerId)
    this.left.set(machine.place.address, machine)
    for (const socket of Array.from(machine.sockets)) {
      if (torn) socket.resetAfter(Math.floor(this.chance() * (socket.inFlight + 1)))
      else socket.reset()
    }
    machine.sockets.clear()
  }

  /** Suspends a process. Incoming data is buffered, up to a limit. */
  pause(peerId: PeerId): void {
    this.machines.get(peerId)?.pause()
  }

  resume(peerId: PeerId): void {
    this.machines.get(peerId)?.resume()
  }

  /** The receivers of a machine's broadcasts, listed once per shared network. */
  neighbours(machine: VirtualMachine): ReadonlyArray<Neighbour> {
    const found: Array<Neighbour> = []
    for (const other of this.machines.values()) {
      if (other === machine) continue
      found.push({ machine: other, address: other.place.address })
      if (machine.second !== null && other.second !== null) found.push({ machine: other, address: other.second })
    }
    return found
  }

  at(address: string): VirtualMachine | null {
    for (const machine of this.machines.values()) if (machine.has(address)) return machine
    return null
  }

  /** The machine at an address, or the one that was there last. */
  lastAt(address: string): VirtualMachine | null {
    return this.at(address) ?? this.left.get(address) ?? null
  }

  // ------------------------------------------------------------------------------------------------------ cables

  isCut(from: VirtualMachine, to: VirtualMachine, address = to.place.address): boolean {
    if (isSecond(address)) return from.second === null || !to.has(address)
    const outward = this.cuts.get(from.peerId)
    return outward?.has(to.peerId) || outward?.has(null) || this.cuts.get(to.peerId)?.has(null) || false
  }

  /** Cuts one direction. If `to` is null, cuts the machine off completely, in both directions. */
  cut(from: PeerId, to: PeerId | null): void {
    this.cuts.set(from, (this.cuts.get(from) ?? new Set<PeerId | null>()).add(to))
  }

  heal(from: PeerId, to: PeerId | null): void {
    this.cuts.get(from)?.delete(to)
    this.resumeStreams()
  }

  /** Resumes the held streams whose paths are no longer cut. */
  private resumeStreams(): void {
    for (const machine of this.machines.values()) {
      for (const socket of machine.sockets) {
        if (!this.isCut(machine, socket.other.machine, socket.other.address)) socket.resend()
      }
    }
    // Machines also send the remaining data of processes that have ended.
    for (const socket of Array.from(this.orphans)) {
      if (!this.isCut(socket.machine, socket.other.machine, socket.other.address)) {
        this.orphans.delete(socket)
        socket.resend()
      }
    }
  }

  orphaned(socket: VirtualSocket): void {
    this.orphans.add(socket)
  }

  private conditionsOf(from: VirtualMachine, to: VirtualMachine): Conditions {
    return this.pathOf?.(from.peerId, to.peerId) ?? this.conditions
  }

  /** Delays all traffic in this direction until `ms` from now, without losing any. */
  clog(from: PeerId, to: PeerId, ms: number): void {
    this.paths.direction(from, to).cloggedUntil = this.agenda.nowNanos() + ms * 1e6
  }

  /** Like `clog`, for streams only, as when TCP waits to retransmit while datagrams still pass. */
  stick(from: PeerId, to: PeerId, ms: number): void {
    this.paths.direction(from, to).stuckUntil = this.agenda.nowNanos() + ms * 1e6
  }

  /** Drops heartbeat datagrams in this direction for `ms`, like a firewall. All other traffic passes. */
  block(from: PeerId, to: PeerId, ms: number): void {
    this.paths.direction(from, to).blockedUntil = this.agenda.nowNanos() + ms * 1e6
  }

  /**
   * Simulates an MTU black hole: drops packets larger than `passingBytes` in this direction for `ms`. A stream stalls
   * at its first such frame.
   */
  narrow(from: PeerId, to: PeerId, passingBytes: number, ms: number): void {
    const direction = this.paths.direction(from, to)
    direction.passingBytes = passingBytes
    direction.narrowUntil = this.agenda.nowNanos() + ms * 1e6
    this.agenda.post(direction.narrowUntil, () => this.resumeStreams())
  }

  vanishes(from: VirtualMachine, to: VirtualMachine, address: string, bytes: number): boolean {
    return this.isCut(from, to, address) || this.paths.isTooLarge(from.peerId, to.peerId, bytes)
  }

  /** The time since congestion ended, in milliseconds. Congestion can outlast the fault that caused it. */
  get unjammedForMs(): number {
    return (this.agenda.nowNanos() - this.paths.jammedUntil) / 1e6
  }

  arrival(from: VirtualMachine, to: VirtualMachine, bytes: number): number {
    return this.paths.arrival(from.peerId, to.peerId, this.conditionsOf(from, to), bytes)
  }

  streamArrival(from: VirtualMachine, to: VirtualMachine, bytes: number): number {
    return this.paths.streamArrival(from.peerId, to.peerId, this.conditionsOf(from, to), bytes, this.onResend)
  }

  lateNanos(kind: Delivery["kind"], from: VirtualMachine, to: VirtualMachine, bytes: Uint8Array): number {
    return Math.round((this.lateMsOf?.({ kind, from: from.peerId, to: to.peerId, bytes }) ?? 0) * 1e6)
  }

  /**
   * Sends a datagram. `unreachable` is called if the target process is dead. It is null when this datagram is itself a
   * "port closed" reply.
   */
  datagram(
    from: VirtualMachine,
    { address, machine: to }: Neighbour,
    kind: DatagramKind,
    datagram: Uint8Array,
    deliver: (datagram: Uint8Array) => void,
    unreachable: (() => void) | null = () => {}
  ): void {
    if (!from.isAlive && unreachable !== null) return
    this.counts.datagrams += 1
    const ended = unreachable && this.onSend?.(kind, from.peerId, to.peerId, datagram)
    const { corruption, duplication, loss } = this.conditionsOf(from, to)
    // Heartbeats ignore the size limit. They are smaller than a real game's ticks, though not a simulated game's.
    const isHeartbeat = kind === "beat"
    const vanishes = this.vanishes(from, to, address, isHeartbeat ? 0 : datagram.length) ||
      (isHeartbeat && this.paths.isBlocked(from.peerId, to.peerId))
    if (vanishes || (loss > 0 && this.chance() < loss)) {
      this.counts.datagramsLost += 1
      return ended?.(true)
    }
    const copies = duplication > 0 && this.chance() < duplication ? 2 : 1
    for (let i = 0; i < copies; i++) {
      const bytes = corruption > 0 && this.chance() < corruption ? this.corrupted(datagram) : datagram
      this.agenda.post(this.arrival(from, to, bytes.length) + this.lateNanos(kind, from, to, bytes), () => {
        const arrives = !this.isCut(from, to, address)
        const passes = arrives && to.isAlive && to.enterDatagram(() => {
          if (unreachable !== null) this.onDelivery?.({ kind, from: from.peerId, to: to.peerId, bytes })
          ended?.(false)
          deliver(bytes)
        })
        if (passes) return
        ended?.(true)
        this.counts.datagramsLost += 1
        if (arrives && !to.isAlive) unreachable?.()
      })
    }
  }

  /** Flips one to eight random bits. */
  private corrupted(datagram: Uint8Array): Uint8Array {
    const bytes = Uint8Array.from(datagram)
    for (let bits = 1 + Math.floor(this.chance() * 8); bits > 0; bits--) {
      const at = Math.floor(this.chance() * bytes.length)
      bytes[at] = bytes[at]! ^ (1 << Math.floor(this.chance() * 8))
    }
    return bytes
  }

  /**
   * Opens a stream connection, and returns a function that cancels the attempt. The attempt waits across a cut, and is
   * refused if nothing is listening.
   */
  connect(
    from: VirtualMachine,
    to: Place,
    connected: (socket: VirtualSocket) => void,
    refused: (detail: string) => void
  ): () => void {
    return dial(this, from, to, { connected, refused, opened: () => void (this.counts.connections += 1) })
  }

  delivered(from: VirtualMachine, to: VirtualMachine, bytes: Uint8Array): void {
    this.counts.frames += 1
    this.counts.bytes += bytes.length
    this.onDelivery?.({ kind: "frame", from: from.peerId, to: to.peerId, bytes })
  }

  stats(): Stats {
    return { ...this.counts }
  }
}
