/** A machine on a virtual network, with its single process and its stream sockets. */
import type { PeerId } from "../../../protocol/Ids.ts"
import type { Place } from "../../../services/Discovery.ts"
import type { VirtualAgenda } from "./VirtualAgenda.ts"

/** How many datagrams are buffered for a paused process. Further ones are lost. */
const datagramsKeptMax = 256

/** A datagram socket as senders see it. */
export interface VirtualPort {
  readonly takesFrom: (place: Place) => boolean
  readonly receive: (datagram: Uint8Array, from: Place) => void
}

/** The prefix of all addresses on the second network. */
export const secondNetwork = "10.2."
export const isSecond = (address: string): boolean => address.startsWith(secondNetwork)

/** A machine's handlers for incoming traffic. */
export type Handlers = Pick<VirtualMachine, "onAnnouncement" | "onAnswer" | "onHeartbeat" | "onConnection">

/** A machine together with one of its addresses. */
export interface Neighbour {
  readonly machine: VirtualMachine
  readonly address: string
}

export class VirtualMachine {
  private state: "running" | "paused" | "dead" = "running"
  private waiting: Array<() => void> = []
  private datagramsWaiting = 0
  /** How many layers are using the machine. */
  users = 0
  onAnnouncement: ((datagram: Uint8Array, from: Neighbour) => void) | null = null
  /** For a thin client: receives the answers to its server search. */
  onAnswer: ((datagram: Uint8Array, from: string) => void) | null = null
  onHeartbeat: ((datagram: Uint8Array) => void) | null = null
  onConnection: ((socket: VirtualSocket) => void) | null = null
  /** The machine's address on the second network, if it is on it. */
  second: string | null = null
  /** Callbacks for when the machine's addresses change. */
  readonly onMoved = new Set<() => void>()
  readonly sockets = new Set<VirtualSocket>()
  /** The machine's datagram sockets, by port. */
  readonly ports = new Map<number, VirtualPort>()

  constructor(readonly peerId: PeerId, public place: Place) {}

  has(address: string): boolean {
    return address === this.place.address || address === this.second
  }

  /** The local address used to reach `address`. */
  towards(address: string): string {
    return isSecond(address) && this.second !== null ? this.second : this.place.address
  }

  get isAlive(): boolean {
    return this.state !== "dead"
  }

  /** Whether the process is reading its sockets: neither paused nor dead. */
  get isRunning(): boolean {
    return this.state === "running"
  }

  /** Runs a callback in the process: now if it is running, on resume if it is paused, and never if it is dead. */
  enter(callback: () => void): void {
    if (this.state === "running") callback()
    else if (this.state === "paused") this.waiting.push(callback)
  }

  /** Like `enter`, for a datagram. Returns false if the datagram was lost. */
  enterDatagram(callback: () => void): boolean {
    if (this.state === "paused") {
      if (this.datagramsWaiting >= datagramsKeptMax) return false
      this.datagramsWaiting++
    }
    this.enter(callback)
    return this.isAlive
  }

  pause(): void {
    if (this.state === "running") this.state = "paused"
  }

  /** Resumes the process and delivers everything that was buffered. */
  resume(): void {
    if (this.state !== "paused") return
    this.state = "running"
    const { waiting } = this
    this.waiting = []
    this.datagramsWaiting = 0
    for (const callback of waiting) this.enter(callback)
    for (const socket of Array.from(this.sockets)) socket.other.resend()
  }

  /** Ends the process. The machine remains, and refuses connections and datagrams. */
  die(): void {
    this.state = "dead"
    this.waiting = []
    this.ports.clear()
    this.onMoved.clear()
    this.onAnnouncement =
      this.onAnswer =
      this.onHeartbeat =
      this.onConnection =
        null
  }
}

/** How many bytes a stream buffers before it applies backpressure. */
const windowBytes = 256 * 1024

/** The initial retransmission timeout, which doubles on each retry (RFC 6298, with Linux's minimum). */
export const retransmitNanos = 200_000_000

/** The events of one end of a connection. */
export interface EndHandler {
  readonly receive: (chunk: Uint8Array) => void
  readonly ended: (reason: "closed" | "reset", detail: string) => void
  /** Backpressure has ended. */
  readonly drained: () => void
}

type Ended = (isLost: boolean) => void
type Item = Uint8Array | "end" | "reset"

const sizeOf = (item: Item): number => typeof item === "string" ? 0 : item.length

/** What a connection needs from its network. */
export interface Cables {
  readonly agenda: VirtualAgenda
  /** Whether streams resume after a cut only when TCP's retransmission backoff would let them, rather than at once. */
  readonly backsOff: boolean
  /** Whether the path from `from` to this address of `to` is cut. */
  isCut(from: VirtualMachine, to: VirtualMachine, address: string): boolean
  /** Whether a packet of this size, sent now, would be dropped. */
  vanishes(from: VirtualMachine, to: VirtualMachine, address: string, bytes: number): boolean
  /** The arrival time of `bytes` sent now, in nanoseconds. */
  arrival(from: VirtualMachine, to: VirtualMachine, bytes: number): number
  /** Like `arrival`, for a stream, including retransmissions. */
  streamArrival(from: VirtualMachine, to: VirtualMachine, bytes: number): number
  delivered(from: VirtualMachine, to: VirtualMachine, bytes: Uint8Array): void
  readonly onSend: ((kind: string, from: PeerId, to: PeerId, bytes: Uint8Array) => Ended) | null
  readonly tamper: ((from: PeerId, frame: Uint8Array) => Uint8Array) | null
  /** The extra delay of one frame, in nanoseconds. */
  lateNanos?(kind: "frame", from: VirtualMachine, to: VirtualMachine, bytes: Uint8Array): number
  /** Registers a socket whose process has ended while a cut still holds its data. */
  orphaned(socket: VirtualSocket): void
}

/** One end of a connection: an ordered byte stream, which is held while the path is cut. */
export class VirtualSocket {
  handler: EndHandler | null = null
  other!: VirtualSocket
  /** Data in flight to the other end, in order. */
  private readonly queue: Array<{ at: number; readonly item: Item; readonly ended: Ended | undefined }> = []
  private queuedBytes = 0
  private ended = false
  private over = false
  /** Since when a cut has been holding data, in nanoseconds, or null. */
  private heldSince: number | null = null

  /** `address` is the local address with which the connection was made. */
  constructor(private readonly net: Cables, readonly machine: VirtualMachine, readonly address: string) {}

  /** Whether either end has lost the address that the connection uses, so that nothing can pass. */
  private get isStranded(): boolean {
    return !this.machine.has(this.address) || !this.other.machine.has(this.other.address)
  }

  private get isHeld(): boolean {
    return this.isStranded || this.net.isCut(this.machine, this.other.machine, this.other.address)
  }

  get full(): boolean {
    return this.queuedBytes >= windowBytes
  }

  write(frame: Uint8Array): void {
    if (this.ended) return
    const chunk = this.net.tamper?.(this.machine.peerId, frame) ?? frame
    this.queuedBytes += chunk.length
    this.push(chunk, this.net.onSend?.("frame", this.machine.peerId, this.other.machine.peerId, chunk))
  }

  /** Closes gracefully. The other end sees `closed` after all written data. */
  end(): void {
    if (this.ended) return
    this.ended = true
    if (this.isStranded) this.machine.sockets.delete(this)
    else this.push("end")
  }

  /** Simulates a crash. The other end sees `reset` immediately, and data in flight is lost. */
  reset(): void {
    this.ended = true
    this.queue.length = 0
    this.machine.sockets.delete(this)
    if (!this.isHeld) this.other.finish("reset", "connection reset")
  }

  /** Simulates a crash in which the first `kept` frames in flight still arrive, followed by `reset`. */
  resetAfter(kept: number): void {
    this.ended = true
    this.queue.length = Math.min(this.queue.length, kept)
    this.machine.sockets.delete(this)
    this.push("reset")
  }

  /** The number of frames in flight. */
  get inFlight(): number {
    return this.isStranded ? 0 : this.queue.length
  }

  /** Resends data held by a cut or a pause: at once, or at the next retransmission if `backsOff` is set. */
  resend(): void {
    if (this.queue.length === 0) return
    let at = this.net.arrival(this.machine, this.other.machine, 0)
    if (this.net.backsOff && this.heldSince !== null) {
      let wait = retransmitNanos
      while (this.heldSince + wait < at) wait = 2 * wait + retransmitNanos
      at = this.heldSince + wait
    }
    for (const one of this.queue) if (one.at < at) one.at = at
    this.net.agenda.post(at, this.deliver)
  }

  private push(item: Item, ended?: Ended): void {
    if (!this.machine.isAlive && item !== "reset") return
    const last = this.queue.at(-1)
    const late = typeof item === "string" ? 0 : this.net.lateNanos?.("frame", this.machine, this.other.machine, item)
    const at = this.net.streamArrival(this.machine, this.other.machine, sizeOf(item)) + (late ?? 0)
    this.queue.push({ at: last !== undefined && last.at > at ? last.at : at, item, ended })
    this.net.agenda.post(this.queue.at(-1)!.at, this.deliver)
  }

  private readonly deliver = (now: number): void => {
    const wasFull = this.full
    while (this.queue.length > 0 && this.queue[0]!.at <= now) {
      const target = this.other.machine
      if (this.isStranded) return
      if (this.net.vanishes(this.machine, target, this.other.address, sizeOf(this.queue[0]!.item))) {
        this.heldSince ??= now
        if (!this.machine.isAlive) this.net.orphaned(this)
        return
      }
      this.heldSince = null
      if (target.isAlive && !target.isRunning) return
      const { ended, item } = this.queue.shift()!
      ended?.(!target.isAlive || this.other.over)
      if (!target.isAlive) {
        // The dead process's machine replies with a reset, once it has sent that process's remaining data.
        this.queue.length = 0
        if (this.other.inFlight > 0) return
        this.machine.sockets.delete(this)
        if (!this.net.isCut(target, this.machine, this.address)) this.finish("reset", "connection reset")
        return
      }
      if (typeof item === "string") {
        this.machine.sockets.delete(this)
        if (item === "end") this.other.finish("closed", "closed by the other side")
        else this.other.finish("reset", "connection reset")
      } else {
        this.queuedBytes -= item.length
        this.net.delivered(this.machine, target, item)
        if (!this.other.over) this.other.handler?.receive(item)
      }
    }
    if (wasFull && !this.full && !this.ended) this.machine.enter(() => this.handler?.drained())
  }

  private finish(reason: "closed" | "reset", detail: string): void {
    if (this.over) return
    this.over = true
    this.machine.enter(() => {
      this.handler?.ended(reason, detail)
      this.end()
    })
  }
}
