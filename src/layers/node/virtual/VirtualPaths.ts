/** The paths between virtual machines: computes when data arrives, from their conditions, queues and faults. */
import type { PeerId } from "../../../protocol/Ids.ts"
import { retransmitNanos } from "./VirtualMachine.ts"

const retransmissionsMax = 4

/** The quality of the network, applied to each direction separately. */
export interface Conditions {
  /** The one-way latency, in milliseconds. */
  readonly latencyMs: number
  /** The maximum random extra latency, in milliseconds. It reorders datagrams. */
  readonly jitterMs: number
  /** The fraction of packets lost, from 0 to 1. A lost datagram is gone, while a stream waits for a retransmission. */
  readonly loss: number
  /** The fraction of datagrams that arrive twice. */
  readonly duplication: number
  /** The fraction of datagrams with flipped bits. On a stream, the checksum turns this into packet loss. */
  readonly corruption: number
  /** The bandwidth. */
  readonly bytesPerSecond: number
  /** How long a stream takes to resend a lost packet, if that is more than the usual 200 ms. */
  readonly retransmitMs?: number
}

export const wholeCable: Conditions = {
  latencyMs: 1,
  jitterMs: 0,
  loss: 0,
  duplication: 0,
  corruption: 0,
  bytesPerSecond: Infinity
}

/** The state of the path in one direction. Times are in nanoseconds. */
interface Direction {
  /** When everything sent so far will have been transmitted. */
  busyUntil: number
  /** Nothing arrives before this time. */
  cloggedUntil: number
  /** No stream data arrives before this time. */
  stuckUntil: number
  /** Heartbeat datagrams sent before this time are dropped. */
  blockedUntil: number
  /** Packets larger than `passingBytes` are dropped until this time. */
  narrowUntil: number
  passingBytes: number
}

/** A queueing delay longer than this counts as congestion. */
const jamNanos = 100_000_000

export class VirtualPaths {
  /** When the last data delayed by congestion or retransmissions arrives, in nanoseconds. */
  jammedUntil = -Infinity
  /** Empty until there is a fault or a limit on the bandwidth. */
  private readonly directions = new Map<PeerId, Map<PeerId, Direction>>()

  constructor(private readonly nowNanos: () => number, private readonly chance: () => number) {}

  direction(from: PeerId, to: PeerId): Direction {
    let outward = this.directions.get(from)
    if (outward === undefined) {
      outward = new Map()
      this.directions.set(from, outward)
    }
    let direction = outward.get(to)
    if (direction === undefined) {
      direction = {
        busyUntil: 0,
        cloggedUntil: 0,
        stuckUntil: 0,
        blockedUntil: 0,
        narrowUntil: 0,
        passingBytes: Infinity
      }
      outward.set(to, direction)
    }
    return direction
  }

  isTooLarge(from: PeerId, to: PeerId, bytes: number): boolean {
    if (this.directions.size === 0) return false
    const { narrowUntil, passingBytes } = this.direction(from, to)
    return bytes > passingBytes && narrowUntil > this.nowNanos()
  }

  isBlocked(from: PeerId, to: PeerId): boolean {
    return this.directions.size > 0 && this.direction(from, to).blockedUntil > this.nowNanos()
  }

  arrival(from: PeerId, to: PeerId, { bytesPerSecond, jitterMs, latencyMs }: Conditions, bytes: number): number {
    const now = this.nowNanos()
    const delayMs = jitterMs === 0 ? latencyMs : latencyMs + this.chance() * jitterMs
    const delay = Math.round(delayMs * 1e6)
    if (bytesPerSecond === Infinity && this.directions.size === 0) return now + delay
    const direction = this.direction(from, to)
    direction.busyUntil = Math.max(now, direction.busyUntil) + Math.round(bytes / bytesPerSecond * 1e9)
    if (direction.busyUntil - now > jamNanos) this.jammedUntil = Math.max(this.jammedUntil, direction.busyUntil)
    return Math.max(direction.busyUntil + delay, direction.cloggedUntil)
  }

  /** A delay by retransmissions goes to `onResend` if there is one, and otherwise counts as congestion. */
  streamArrival(
    from: PeerId,
    to: PeerId,
    conditions: Conditions,
    bytes: number,
    onResend: ((lateMs: number) => void) | null
  ): number {
    const { corruption, loss, retransmitMs = 0 } = conditions
    const firstNanos = Math.max(retransmitNanos, Math.round(retransmitMs * 1e6))
    const isLost = (): boolean => loss + corruption > 0 && this.chance() < loss + corruption
    let late = 0
    for (let i = 0; i < retransmissionsMax && isLost(); i++) late += firstNanos * 2 ** i
    const arrival = this.arrival(from, to, conditions, bytes) + late
    if (late > 0 && onResend !== null) onResend(late / 1e6)
    else if (late > jamNanos) this.jammedUntil = Math.max(this.jammedUntil, arrival)
    return this.directions.size === 0 ? arrival : Math.max(arrival, this.direction(from, to).stuckUntil)
  }
}
