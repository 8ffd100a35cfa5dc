/**
 * Encrypts heartbeat datagrams with keys from their link's handshake. Only the peer on that link can therefore send one,
 * and a recording is useless on any later link. A datagram starts with four bytes that identify the keys.
 */
import { DatagramCipher } from "../../../core/network/noise/Ciphers.ts"
import type { Session } from "../../../core/network/noise/Handshake.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { deriveKey } from "../../../protocol/Invitation.ts"
import type { HeartbeatSeals } from "../../../services/network/BeatChannel.ts"
import type { Link } from "./Link.ts"

const labelBytes = 4
const labelOf = (key: Uint8Array): Uint8Array => deriveKey(key, "heartbeat label", labelBytes)
const numberOf = (label: Uint8Array): number => (label[0]! << 24) | (label[1]! << 16) | (label[2]! << 8) | label[3]!

class HeartbeatKeys {
  private readonly cipher: DatagramCipher
  private readonly sendLabel: Uint8Array
  private readonly receiveLabel: number

  constructor(session: Session) {
    this.cipher = new DatagramCipher(session, "heartbeats")
    this.sendLabel = labelOf(session.sendKey)
    this.receiveLabel = numberOf(labelOf(session.receiveKey))
  }

  seal(body: Uint8Array): Uint8Array {
    const datagram = this.cipher.seal(body, labelBytes)
    datagram.set(this.sendLabel)
    return datagram
  }

  open(datagram: Uint8Array): Uint8Array | null {
    return numberOf(datagram) === this.receiveLabel ? this.cipher.open(datagram.subarray(labelBytes)) : null
  }
}

/**
 * The two ends of a renewed link change keys at different moments. So that no heartbeat is lost meanwhile, the keys of
 * the previous link and of a connection awaiting `confirm` are accepted too, if they belong to the same process.
 */
export class SealedHeartbeats implements HeartbeatSeals {
  private readonly keys = new WeakMap<Link, HeartbeatKeys>()
  private readonly previous = new WeakMap<Link, HeartbeatKeys>()

  constructor(private readonly links: ReadonlyMap<PeerId, Link>, private readonly pending: ReadonlySet<Link>) {}

  replaced(before: Link, link: Link): void {
    if (isSameProcess(before, link)) this.previous.set(link, this.keysOf(before))
  }

  seal(to: PeerId, body: Uint8Array): Uint8Array | null {
    const link = this.links.get(to)
    return link === undefined ? null : this.keysOf(link).seal(body)
  }

  open(datagram: Uint8Array): { readonly from: PeerId; readonly body: Uint8Array } | null {
    for (const [from, link] of this.links) {
      const body = this.keysOf(link).open(datagram) ?? this.previous.get(link)?.open(datagram) ?? null
      if (body !== null) return { from, body }
    }
    for (const link of this.pending) {
      const from = link.handshake.other?.peerId
      if (from === undefined || !isSameProcess(this.links.get(from) ?? link, link)) continue
      const body = this.keysOf(link).open(datagram)
      if (body !== null) return { from, body }
    }
    return null
  }

  /** The link must have received the peer's introduction, which follows the Noise handshake. */
  private keysOf(link: Link): HeartbeatKeys {
    let keys = this.keys.get(link)
    if (keys === undefined) {
      keys = new HeartbeatKeys(link.session!)
      this.keys.set(link, keys)
    }
    return keys
  }
}

const isSameProcess = (a: Link, b: Link): boolean => a.handshake.other?.process === b.handshake.other?.process
