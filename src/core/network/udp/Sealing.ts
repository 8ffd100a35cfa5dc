/**
 * Encrypts every datagram of one connection, acks and resets included. It sits between the connection and its socket,
 * and starts once the dialler has proved its address. The dialler's first datagrams carry a Noise handshake instead.
 * ```text
 * version 1 | kind 1 | connection id 8 | body
 *
 * kind        from      body
 * 0x11, 0x13  dialler   the first and third handshake messages
 * 0x12        acceptor  the second handshake message
 * 0x14        both      counter 6, then a whole plain datagram, encrypted, and its tag 16
 * ```
 * It needs no timers: a dialler sends keepalives from the start, and each of them repeats the last handshake message
 * until that has been answered.
 */
import { concatBytes } from "@noble/hashes/utils.js"
import { DatagramCipher } from "../noise/Ciphers.ts"
import { NoiseHandshake } from "../noise/Handshake.ts"
import type { KeyPair } from "../noise/KeyPair.ts"
import { type ConnectionId, encode, headerBytes } from "./Packet.ts"

const kinds = { first: 0x11, second: 0x12, third: 0x13, sealed: 0x14 } as const
/** How far a datagram may be overtaken and still be accepted. */
const replayWindow = 1_024
/** How many damaged messages a handshake survives. Each costs key agreements, so the number is limited. */
export const damagedMax = 8
const protocol = new TextEncoder().encode("hostless client 1")

export interface SealingKeys {
  /** The secret that both ends must have. */
  readonly psk: Uint8Array
  readonly keyPair: KeyPair
  /** Whether to trust the other end, given its public key. */
  readonly trusts: (publicKey: Uint8Array) => boolean
  readonly randomBytes: (length: number) => Uint8Array
}

export class Sealing {
  private readonly header: Uint8Array
  private handshake: NoiseHandshake | null = null
  /** This end's ephemeral secret and the dialler's first message, from which the handshake can be restored. */
  private ephemeral: Uint8Array | null = null
  private opening: Uint8Array | null = null
  private damaged = 0
  /** This end's latest handshake datagram, until the other end has shown that it arrived. */
  private unanswered: Uint8Array | null = null
  private cipher: DatagramCipher | null = null
  /** The latest datagram that could not be sent for lack of a key. The connection treats earlier ones as lost. */
  private held: Uint8Array | null = null

  constructor(
    private readonly keys: SealingKeys,
    id: ConnectionId,
    private readonly isDialer: boolean,
    private readonly transmit: (datagram: Uint8Array) => void
  ) {
    this.header = encode({ _tag: "reset", id }).slice(0, headerBytes)
    if (!isDialer) return
    this.handshake = this.begin()
    this.unanswered = this.framed(kinds.first, this.handshake.write())
  }

  /** Whether this end has its keys. */
  get isReady(): boolean {
    return this.cipher !== null
  }

  send(plain: Uint8Array): void {
    if (this.isDialer && this.unanswered !== null) this.transmit(this.unanswered)
    if (this.cipher === null) {
      this.held = plain
      return
    }
    const datagram = this.cipher.seal(plain, headerBytes)
    datagram.set(this.header)
    datagram[1] = kinds.sealed
    this.transmit(datagram)
  }

  /** Returns the plain datagram inside, `handshake` for a step of the handshake, or null for anything else. */
  receive(datagram: Uint8Array): Uint8Array | "handshake" | null {
    const body = datagram.subarray(headerBytes)
    if (!this.header.every((byte, at) => at === 1 || byte === datagram[at])) return null
    if (datagram[1] === kinds.sealed) {
      const plain = this.cipher?.open(body) ?? null
      if (plain !== null) this.unanswered = null
      return plain
    }
    // Handshake messages are repeated, so some arrive after the handshake is over.
    if (this.cipher !== null) return datagram[1]! >= kinds.first && datagram[1]! <= kinds.third ? "handshake" : null
    const isGood = this.isDialer
      ? datagram[1] === kinds.second && this.second(body)
      : datagram[1] === kinds.first
      ? this.first(body)
      : datagram[1] === kinds.third && this.read(body) && this.finish()
    return isGood ? "handshake" : null
  }

  /** The prologue has the connection's id, so a recorded handshake is useless on any other connection. */
  private begin(): NoiseHandshake {
    const prologue = concatBytes(protocol, this.header.subarray(2))
    const randomBytes = (length: number): Uint8Array => {
      this.ephemeral ??= Uint8Array.from(this.keys.randomBytes(length))
      return Uint8Array.from(this.ephemeral)
    }
    return new NoiseHandshake({ ...this.keys, isInitiator: this.isDialer, prologue, randomBytes })
  }

  /**
   * A message that is not authentic ends a Noise handshake, but anybody on the path can damage a datagram. So the earlier
   * steps are run again with the same inputs, which restores the state and sends nothing.
   */
  private read(message: Uint8Array): boolean {
    if (this.handshake === null) return false
    if (this.handshake.read(message) !== null) return true
    if (++this.damaged > damagedMax) return false
    this.handshake = this.begin()
    if (this.opening !== null) this.handshake.read(this.opening)
    this.handshake.write()
    return false
  }

  private first(message: Uint8Array): boolean {
    if (this.handshake === null) {
      const handshake = this.begin()
      if (handshake.read(message) === null) return false
      this.handshake = handshake
      this.opening = Uint8Array.from(message)
      this.unanswered = this.framed(kinds.second, handshake.write())
    }
    if (this.unanswered !== null) this.transmit(this.unanswered)
    return true
  }

  private second(message: Uint8Array): boolean {
    const third = this.read(message) ? this.handshake!.write() : null
    if (third === null || !this.finish()) return false
    this.unanswered = this.framed(kinds.third, third)
    if (this.held !== null) this.send(this.held)
    return true
  }

  private finish(): boolean {
    const { session } = this.handshake!
    if (session === null || !this.keys.trusts(session.remoteKey)) return false
    this.cipher = new DatagramCipher(session, "client", replayWindow)
    this.ephemeral?.fill(0)
    return true
  }

  private framed(kind: number, message: Uint8Array | null): Uint8Array | null {
    if (message === null) return null
    const datagram = concatBytes(this.header, message)
    datagram[1] = kind
    return datagram
  }
}
