/**
 * Stateless address validation, like DTLS cookies (RFC 9147, section 5.1) or QUIC's Retry. A listener answers a hello
 * with a cookie that only it can create, and opens a connection when the dialler echoes it.
 */
import { cookieBytes } from "./Packet.ts"

/** How long a cookie is valid. */
export const cookieLifetimeMs = 4_000

const tagBytes = cookieBytes - 4
const utf8 = new TextEncoder()

/** A MAC with a secret key, such as HMAC-SHA-256. Its output must have at least 12 bytes. */
export type Mac = (bytes: Uint8Array) => Uint8Array

export class AddressValidation {
  constructor(private readonly mac: Mac) {}

  /** Creates a cookie for a source (address and port) and the dialler's half of the connection id. */
  issue(source: string, dialer: number, nowMs: number): Uint8Array {
    return this.make(source, dialer, Math.floor(nowMs) >>> 0)
  }

  /** Whether the cookie was issued for this source and dialler and has not expired. */
  check(source: string, dialer: number, cookie: Uint8Array, nowMs: number): boolean {
    if (cookie.length !== cookieBytes) return false
    const issuedMs = new DataView(cookie.buffer, cookie.byteOffset).getUint32(0)
    const ageMs = (Math.floor(nowMs) - issuedMs) >>> 0
    if (ageMs > cookieLifetimeMs) return false
    const expected = this.make(source, dialer, issuedMs)
    // Compare in constant time.
    return expected.reduce((difference, byte, i) => difference | (byte ^ cookie[i]!), 0) === 0
  }

  private make(source: string, dialer: number, issuedMs: number): Uint8Array {
    const name = utf8.encode(source)
    const input = new Uint8Array(8 + name.length)
    const view = new DataView(input.buffer)
    view.setUint32(0, issuedMs)
    view.setUint32(4, dialer)
    input.set(name, 8)
    const cookie = new Uint8Array(cookieBytes)
    new DataView(cookie.buffer).setUint32(0, issuedMs)
    cookie.set(this.mac(input).subarray(0, tagBytes), 4)
    return cookie
  }
}
