/**
 * Delays single messages. Nearly all traffic is ticks and heartbeats, so a uniform choice would hardly ever hit the
 * messages that decide something. A message is therefore a candidate only if its type is rare on its path.
 */
import type { Delivery } from "../../../layers/node/virtual/VirtualNetwork.ts"
import { formatSealed, FrameError, lengthBytes } from "../../../protocol/Frame.ts"
import { decodeLinkBody } from "../../../protocol/LinkBody.ts"
import type { Chance } from "../time/Chance.ts"
import type { Fault } from "./Fault.ts"

export type Delay = Extract<Fault, { readonly kind: "late" | "slow-snapshot" }>

/** A type is rare if the previous message of that type was sent at least this long ago. */
const rareAfterMs = 600
/** Datagrams hold up nothing behind them, so common ones are late too, this much less often. */
const commonShare = 0.05

const snapshotTypes: ReadonlySet<string> = new Set(["snapshot", "sync-state", "snapshot-part"])
/** An encrypted frame or a packet of a UDP link counts as part of a snapshot from this size. */
const snapshotBytesMin = 500

export class Delays {
  readonly active = new Set<Delay>()
  private readonly sentAtMs = new Map<string, number>()

  constructor(private readonly chance: Chance, private readonly nowMs: () => number) {}

  /** The extra delay of a message that is being sent. It must see all traffic, also while no fault is active. */
  readonly lateMsOf = ({ bytes, from, kind, to }: Delivery): number => {
    const type = kind === "frame" ? typeOf(bytes) : null
    const key = `${from}${to}${type ?? `${kind} ${bytes.length >> 4}`}`
    const isRare = this.nowMs() - (this.sentAtMs.get(key) ?? -Infinity) >= rareAfterMs
    this.sentAtMs.set(key, this.nowMs())
    const isSnapshot = type === null ? bytes.length >= snapshotBytesMin : snapshotTypes.has(type)
    const weight = isRare ? 1 : kind === "frame" ? 0 : commonShare
    let lateMs = 0
    for (const fault of this.active) {
      if (fault.kind === "slow-snapshot" ? isSnapshot : this.chance.happens(fault.share * weight)) {
        lateMs = Math.max(lateMs, fault.lateMs * this.chance.between(fault.kind === "late" ? 0 : 0.5, 1))
      }
    }
    return lateMs
  }
}

/** The tag of a frame's message, or null if it cannot be read. */
const typeOf = (frame: Uint8Array): string | null => {
  if (frame[lengthBytes] === formatSealed) return null
  try {
    const body = decodeLinkBody(frame.subarray(lengthBytes))
    return Array.isArray(body) ? tagOf(body[1]) ?? String(body[0]) : tagOf(body)
  } catch (error) {
    if (!(error instanceof FrameError)) throw error
    return null
  }
}

/** Envelopes, such as a Raft group's, carry the tagged message in a field. */
const tagOf = (value: unknown): string | null => {
  if (typeof value !== "object" || value === null) return null
  const inner = "message" in value ? tagOf(value.message) : null
  return inner ?? ("_tag" in value ? String(value._tag) : null)
}
