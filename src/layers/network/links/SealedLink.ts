/**
 * The encryption of one connection in a private cluster. It sits between a link and its wire, so no transport has to
 * know about it. After the Noise handshake, the link's frames travel as a byte stream cut into encrypted records.
 *
 * A record is a frame whose body starts with `formatSealed` and the record's kind.
 */
import { DatagramCipher, StreamCipher, tagBytes } from "../../../core/network/noise/Ciphers.ts"
import type { NoiseHandshake, Session } from "../../../core/network/noise/Handshake.ts"
import { joined } from "../../../protocol/Bytes.ts"
import { formatSealed, FrameError, FrameSplitter, lengthBytes } from "../../../protocol/Frame.ts"
import type { Outbox } from "../../../services/MessageQueues.ts"

const kinds = { opening: 0, handshake: 1, stream: 2, hint: 3 } as const
const headerBytes = 2
/** Noise's limit on the size of a message. */
const messageBytesMax = 65_535
const plainBytesMax = messageBytesMax - tagBytes
/** The size of the longest handshake message. */
const handshakeBytesMax = 96

/** Whether a frame's body is the first record of a connection. */
export const isOpening = (body: Uint8Array): boolean => body[0] === formatSealed && body[1] === kinds.opening

const recordOf = (kind: number, message: Uint8Array): Uint8Array => {
  const length = headerBytes + message.length
  const record = new Uint8Array(lengthBytes + length)
  record[1] = length >>> 16
  record[2] = length >>> 8
  record[3] = length
  record[lengthBytes] = formatSealed
  record[lengthBytes + 1] = kind
  record.set(message, lengthBytes + headerBytes)
  return record
}

/** Where decrypted data goes. */
export interface Opened {
  /** The next bytes of the stream. Returns false if the link has ended. */
  readonly stream: (bytes: Uint8Array) => boolean
  readonly hint: (body: Uint8Array) => void
  /** A handshake message has been read, and there may be records to send. Returns false if the link has ended. */
  readonly progressed: () => boolean
}

interface Ciphers {
  readonly send: StreamCipher
  readonly receive: StreamCipher
  readonly hints: DatagramCipher
}

export class SealedLink {
  /** Null until the handshake has finished. */
  session: Session | null = null
  private ciphers: Ciphers | null = null
  private awaited: number
  /** The handshake record that the wire has not taken yet. */
  private unsent: Uint8Array | null = null
  private readonly splitter = new FrameSplitter(headerBytes + handshakeBytesMax)
  /**
   * The outbox as the wire sees it. Frames are encrypted when they are taken rather than when they are queued, so that
   * frames which leave together share a record, and a dropped frame leaves no gap in the stream.
   */
  readonly outbox: Outbox

  constructor(
    private readonly handshake: NoiseHandshake,
    isDialer: boolean,
    private readonly queued: Outbox,
    private readonly opened: Opened
  ) {
    this.awaited = isDialer ? kinds.handshake : kinds.opening
    if (isDialer) this.unsent = recordOf(kinds.opening, handshake.write()!)
    this.outbox = {
      offer: (frame, delivery) => queued.offer(frame, delivery),
      bytes: () => queued.bytes() + (this.unsent?.length ?? 0),
      takeAll: () => this.takeAll(),
      takeHints: () => this.takeHints()
    }
  }

  /** Takes received bytes. Throws `FrameError` at the first record that is not authentic and in order. */
  receive(chunk: Uint8Array): void {
    this.splitter.feed(chunk, this.record)
  }

  /** Takes a record's body that arrived outside the stream. Drops it if it is not authentic, or not the newest. */
  receiveHint(body: Uint8Array): void {
    if (body[0] !== formatSealed || body[1] !== kinds.hint) return
    const plain = this.ciphers?.hints.open(body.subarray(headerBytes)) ?? null
    if (plain !== null) this.opened.hint(plain)
  }

  private readonly record = (body: Uint8Array): boolean => {
    if (body[0] !== formatSealed) throw new FrameError("unencrypted frame in a private cluster")
    if (this.ciphers !== null && body[1] === kinds.hint) {
      this.receiveHint(body)
      return true
    }
    if (body[1] !== this.awaited) throw new FrameError(`unexpected record of kind ${body[1]}`)
    const message = body.subarray(headerBytes)
    if (this.ciphers === null) return this.shake(message)
    const plain = this.ciphers.receive.open(message)
    if (plain === null) throw new FrameError("a record was altered, repeated or lost")
    return this.opened.stream(plain)
  }

  /** The handshake's messages carry no payload, so a replayed first message has no effect on the mesh. */
  private shake(message: Uint8Array): boolean {
    const { handshake } = this
    if (handshake.read(message) === null) throw new FrameError("the other side does not have this invitation")
    if (handshake.session === null) {
      const reply = handshake.write()
      if (reply === null) throw new FrameError("invalid key in the handshake")
      this.unsent = recordOf(kinds.handshake, reply)
    }
    this.session = handshake.session
    this.awaited = this.session === null ? kinds.handshake : kinds.stream
    if (this.session !== null) {
      this.splitter.allow(headerBytes + messageBytesMax)
      this.ciphers = {
        send: new StreamCipher(this.session.sendKey),
        receive: new StreamCipher(this.session.receiveKey),
        hints: new DatagramCipher(this.session, "hints")
      }
    }
    return this.opened.progressed()
  }

  private takeAll(): ReadonlyArray<Uint8Array> {
    const records = this.unsent === null ? [] : [this.unsent]
    this.unsent = null
    if (this.ciphers === null) return records
    const frames = this.queued.takeAll()
    if (frames.length === 0) return records
    const plain = frames.length === 1 ? frames[0]! : joined(frames)
    for (let at = 0; at < plain.length; at += plainBytesMax) {
      records.push(recordOf(kinds.stream, this.ciphers.send.seal(plain.subarray(at, at + plainBytesMax))))
    }
    return records
  }

  private takeHints(): ReadonlyArray<Uint8Array> {
    const { ciphers } = this
    if (ciphers === null || this.unsent !== null) return []
    return this.queued.takeHints().map((frame) => recordOf(kinds.hint, ciphers.hints.seal(frame.subarray(lengthBytes))))
  }
}
