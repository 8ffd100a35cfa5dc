/** Both ends of a connection's newest-wins channel. */
import { joined } from "../../../protocol/Bytes.ts"
import { ackReserveBytes, contentOverheadBytes, type Fragment } from "./Chunks.ts"
import { chunksBytesMax } from "./Packet.ts"

interface PartialMessage {
  readonly version: number
  readonly parts: Array<Uint8Array | undefined>
  missing: number
}

interface Incoming {
  /** The version of the last complete message. */
  delivered: number
  /** Incomplete later messages, at most `newestWindow`. */
  partials: ReadonlyArray<PartialMessage>
}

/**
 * The receiver of the newest-wins channel. It reassembles messages and never delivers one older than the last for its
 * key.
 */
export class NewestReceiver {
  private readonly incoming = Array.from({ length: newestKeys }, (): Incoming => ({ delivered: -1, partials: [] }))

  /** Returns the message that this fragment completes, or null. It may share the fragment's memory. */
  receive({ bytes, count, index, key, version }: Fragment): Uint8Array | null {
    const incoming = this.incoming[key]
    if (incoming === undefined || count > fragmentsMax || version <= incoming.delivered) return null
    if (count === 1) return done(incoming, version, bytes)
    const partial = partialOf(incoming, version, count)
    if (partial === null || partial.parts.length !== count || partial.parts[index] !== undefined) return null
    partial.parts[index] = bytes.slice()
    partial.missing -= 1
    return partial.missing === 0 ? done(incoming, version, joined(partial.parts as ReadonlyArray<Uint8Array>)) : null
  }
}

/** The reassembly buffer for a version, or null if the window is full of newer ones. */
const partialOf = (incoming: Incoming, version: number, count: number): PartialMessage | null => {
  const known = incoming.partials.find((partial) => partial.version === version)
  if (known !== undefined) return known
  const parts = new Array<Uint8Array | undefined>(count).fill(undefined)
  const all = [...incoming.partials, { version, parts, missing: count }].sort((a, b) => b.version - a.version)
  incoming.partials = all.slice(0, newestWindow)
  return incoming.partials.find((partial) => partial.version === version) ?? null
}

const done = (incoming: Incoming, version: number, message: Uint8Array): Uint8Array => {
  incoming.delivered = version
  incoming.partials = incoming.partials.filter((partial) => partial.version > version)
  return message
}

/** The number of keys. They are numbered from 0. */
export const newestKeys = 4
/** The maximum message size. */
export const newestBytesMax = 32 * 1024
/** The maximum number of messages in flight per key. */
export const newestWindow = 4

const fragmentBytesMax = chunksBytesMax - ackReserveBytes - contentOverheadBytes.fragment
export const fragmentsMax = Math.ceil(newestBytesMax / fragmentBytesMax)

interface Outgoing {
  readonly key: number
  readonly version: number
  /** The fragments that need sending or resending. */
  readonly unsent: Array<Fragment>
  readonly arrived: Set<number>
  /** Whether any fragment has been sent. */
  begun: boolean
}

/**
 * The sender of the newest-wins channel. A key's latest message is retransmitted until the peer has it or a newer one.
 *
 * A message that fits in one datagram cancels all earlier ones. For larger messages, a few stay in flight until they
 * complete and only the newest of the rest waits. Otherwise none would ever complete when messages arrive faster than
 * lost fragments can be resent.
 */
export class NewestSender {
  /** The messages in flight, oldest first. */
  private outgoing: ReadonlyArray<Outgoing> = []
  /** The next message for each key whose window is full. */
  private readonly waiting = new Map<number, Uint8Array>()
  private version = 0

  /** Whether there is something to send now. */
  get ready(): boolean {
    return this.outgoing.some(({ unsent }) => unsent.length > 0)
  }

  /** Queues a message, which must not be modified afterwards. Returns false if it is too large. */
  post(key: number, message: Uint8Array): boolean {
    if (message.length > newestBytesMax || key >= newestKeys) return false
    this.waiting.delete(key)
    // Drop the key's unsent messages, and those in flight too if the new one fits in a single fragment.
    this.outgoing = this.outgoing.filter((out) => out.key !== key || (out.begun && message.length > fragmentBytesMax))
    if (this.outgoing.filter((out) => out.key === key).length < newestWindow) this.begin(key, message)
    else this.waiting.set(key, message)
    return true
  }

  /** Takes the next fragment that fits in `room` bytes, including its header. */
  take(room: number): Fragment | null {
    for (const out of this.outgoing) {
      const next = out.unsent[0]
      if (next === undefined || next.bytes.length + contentOverheadBytes.fragment > room) continue
      out.begun = true
      return out.unsent.shift()!
    }
    return null
  }

  /** Records that a fragment was acknowledged. */
  settle({ count, index, key, version }: Fragment): void {
    const out = this.current(version)
    if (out === undefined) return
    out.arrived.add(index)
    if (out.arrived.size < count) return
    this.outgoing = this.outgoing.filter((other) => other.key !== key || other.version > version)
    const next = this.waiting.get(key)
    this.waiting.delete(key)
    if (next !== undefined) this.begin(key, next)
  }

  /** Queues a lost fragment for resending, unless it has arrived since. */
  lose(fragment: Fragment): void {
    const out = this.current(fragment.version)
    if (out === undefined || out.arrived.has(fragment.index) || out.unsent.includes(fragment)) return
    out.unsent.push(fragment)
  }

  private current(version: number): Outgoing | undefined {
    return this.outgoing.find((out) => out.version === version)
  }

  private begin(key: number, message: Uint8Array): void {
    const version = this.version++
    const count = Math.max(1, Math.ceil(message.length / fragmentBytesMax))
    const unsent = Array.from({ length: count }, (_, index): Fragment => ({
      _tag: "fragment",
      key,
      version,
      index,
      count,
      bytes: message.subarray(index * fragmentBytesMax, (index + 1) * fragmentBytesMax)
    }))
    this.outgoing = [...this.outgoing, { key, version, unsent, arrived: new Set(), begun: false }]
  }
}
