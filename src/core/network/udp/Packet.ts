/**
 * The datagram format. A datagram has at most `datagramBytesMax` bytes and is big-endian; the numbers after field names
 * are sizes in bytes.
 * ```text
 * version 1 | kind 1 | connection id: dialler's half 4, acceptor's half 4 | body | CRC-32C of the rest 4
 *
 * kind      from      body
 * 1 hello   dialler   zeros, as long as a cookie
 * 2 retry   listener  the cookie that proves the dialler's address
 * 3 hello   dialler   the cookie
 * 4 accept  listener  port 2, on which the connection continues
 * 5 data    both      number 6, awaited 2, chunks
 * 6 reset   both      empty: the connection is closed or unknown
 * ```
 * No handshake reply is longer than its request, which prevents amplification. The upper four bits of `kind` are 0 for
 * datagrams with a checksum; `Sealing.ts` uses 1.
 */
import { crc32c } from "./Crc32c.ts"

export const datagramBytesMax = 1_200
export const cookieBytes = 16

const version = 1
const kinds = { hello: 1, retry: 2, claim: 3, accept: 4, data: 5, reset: 6 } as const

export const headerBytes = 10
const sumBytes = 4
const handshakeBytes = headerBytes + cookieBytes + sumBytes
const acceptBytes = headerBytes + 2 + sumBytes
const resetBytes = headerBytes + sumBytes
/** The offset of a data packet's chunks. */
const dataHeaderBytes = headerBytes + 8
export const chunksBytesMax = datagramBytesMax - dataHeaderBytes - sumBytes

/**
 * Both halves are random unsigned 32-bit integers, so an attacker who has not seen the handshake cannot forge packets.
 */
export interface ConnectionId {
  readonly dialer: number
  readonly acceptor: number
}

/** A data packet. `body` holds its chunks and shares the datagram's memory. */
export interface DataPacket {
  readonly _tag: "data"
  readonly id: ConnectionId
  /** A 48-bit number that increases by one with every datagram, including retransmissions. */
  readonly number: number
  /** The sender needs no acks for packets more than this far below `number`. */
  readonly awaited: number
  readonly body: Uint8Array
}

export type Packet =
  | { readonly _tag: "hello"; readonly dialer: number; readonly cookie: Uint8Array | null }
  | { readonly _tag: "retry"; readonly dialer: number; readonly cookie: Uint8Array }
  | { readonly _tag: "accept"; readonly id: ConnectionId; readonly port: number }
  | DataPacket
  | { readonly _tag: "reset"; readonly id: ConnectionId }

export const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)

/** 0 ≤ n < 2^48 */
export const readUint48 = (view: DataView, at: number): number =>
  view.getUint16(at) * 0x1_0000_0000 + view.getUint32(at + 2)

export const writeUint48 = (view: DataView, at: number, value: number): void => {
  view.setUint16(at, Math.floor(value / 0x1_0000_0000))
  view.setUint32(at + 2, value >>> 0)
}

// Avoid `DataView` here: it moves a small array off the V8 heap, which costs more than the rest of the packet's
// handling.
const put = (bytes: Uint8Array, at: number, length: 2 | 4, value: number): void => {
  for (let byte = 0; byte < length; byte++) bytes[at + byte] = value >>> 8 * (length - 1 - byte)
}

const get = (bytes: Uint8Array, at: number, length: number): number => {
  let value = 0
  for (let byte = 0; byte < length; byte++) value = value * 256 + (bytes[at + byte] ?? 0)
  return value
}

/** Allocates a datagram and writes its header. */
const begun = (length: number, kind: number, dialer: number, acceptor: number): Uint8Array => {
  const bytes = new Uint8Array(length)
  bytes[0] = version
  bytes[1] = kind
  put(bytes, 2, 4, dialer)
  put(bytes, 6, 4, acceptor)
  return bytes
}

const sealed = (bytes: Uint8Array): Uint8Array => {
  const end = bytes.length - sumBytes
  put(bytes, end, 4, crc32c(bytes, end))
  return bytes
}

/** Encodes a handshake or reset packet. */
export const encode = (packet: Exclude<Packet, DataPacket>): Uint8Array => {
  switch (packet._tag) {
    case "hello":
    case "retry": {
      const kind = packet._tag === "retry" ? kinds.retry : packet.cookie === null ? kinds.hello : kinds.claim
      const bytes = begun(handshakeBytes, kind, packet.dialer, 0)
      if (packet.cookie !== null) bytes.set(packet.cookie, headerBytes)
      return sealed(bytes)
    }
    case "accept": {
      const bytes = begun(acceptBytes, kinds.accept, packet.id.dialer, packet.id.acceptor)
      put(bytes, headerBytes, 2, packet.port)
      return sealed(bytes)
    }
    case "reset":
      return sealed(begun(resetBytes, kinds.reset, packet.id.dialer, packet.id.acceptor))
  }
}

/** Encodes a data packet. `chunks` must have at most `chunksBytesMax` bytes. */
export const encodeData = (id: ConnectionId, number: number, awaited: number, chunks: Uint8Array): Uint8Array => {
  const bytes = begun(dataHeaderBytes + chunks.length + sumBytes, kinds.data, id.dialer, id.acceptor)
  put(bytes, headerBytes, 2, Math.floor(number / 2 ** 32))
  put(bytes, headerBytes + 2, 4, number)
  put(bytes, headerBytes + 6, 2, Math.min(awaited, 0xffff))
  bytes.set(chunks, dataHeaderBytes)
  return sealed(bytes)
}

/** Reads the acceptor's half of the connection id without validation, to route a datagram before parsing it. */
export const acceptorOf = (bytes: Uint8Array): number => get(bytes, 6, 4)

/** Parses a datagram, or returns null if it is invalid. Never throws. A data packet shares the datagram's memory. */
export const parse = (bytes: Uint8Array): Packet | null => {
  const { length } = bytes
  if (length < resetBytes || length > datagramBytesMax || bytes[0] !== version) return null
  const kind = bytes[1]!
  if (!hasLengthOf(kind, length)) return null
  if (get(bytes, length - sumBytes, 4) !== crc32c(bytes, length - sumBytes)) return null
  const id = { dialer: get(bytes, 2, 4), acceptor: acceptorOf(bytes) }
  const { dialer } = id
  switch (kind) {
    case kinds.hello:
      return { _tag: "hello", dialer, cookie: null }
    case kinds.retry:
      return { _tag: "retry", dialer, cookie: bytes.slice(headerBytes, headerBytes + cookieBytes) }
    case kinds.claim:
      return { _tag: "hello", dialer, cookie: bytes.slice(headerBytes, headerBytes + cookieBytes) }
    case kinds.accept: {
      const port = get(bytes, headerBytes, 2)
      return port === 0 ? null : { _tag: "accept", id, port }
    }
    case kinds.data: {
      const body = bytes.subarray(dataHeaderBytes, length - sumBytes)
      return { _tag: "data", id, number: get(bytes, headerBytes, 6), awaited: get(bytes, headerBytes + 6, 2), body }
    }
    default:
      return { _tag: "reset", id }
  }
}

const lengths: { readonly [kind: number]: number } = {
  [kinds.hello]: handshakeBytes,
  [kinds.retry]: handshakeBytes,
  [kinds.claim]: handshakeBytes,
  [kinds.accept]: acceptBytes,
  [kinds.reset]: resetBytes
}

const hasLengthOf = (kind: number, length: number): boolean =>
  kind === kinds.data ? length >= dataHeaderBytes + sumBytes : length === lengths[kind]
