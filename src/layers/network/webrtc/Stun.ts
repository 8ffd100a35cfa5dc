/** Reads and repairs the STUN messages that a TURN server relays (RFC 8489 and RFC 8656). */
import { createHmac, timingSafeEqual } from "node:crypto"
import { crc32 } from "node:zlib"

const headerBytes = 20
const types = { bindingRequest: 0x0001, dataIndication: 0x0017 }
const attributes = { integrity: 0x0008, data: 0x0013, fingerprint: 0x8028, controlled: 0x8029, controlling: 0x802a }
const fingerprintMask = 0x5354554e

const isOfType = (message: Buffer, type: number): boolean =>
  message.length >= headerBytes && message.readUInt16BE(0) === type

/** The value of an attribute, as a view of the message. */
const valueOf = (message: Buffer, type: number): Buffer | undefined => {
  for (let at = headerBytes; at + 4 <= message.length; at += 4 + ((message.readUInt16BE(at + 2) + 3) & ~3)) {
    if (message.readUInt16BE(at) === type) return message.subarray(at + 4, at + 4 + message.readUInt16BE(at + 2))
  }
}

/** What a checksum covers: the message up to its attribute, with a length that ends at the checksum. */
const coveredBy = (message: Buffer, value: Buffer): Buffer => {
  const start = value.byteOffset - message.byteOffset
  const covered = Buffer.from(message.subarray(0, start - 4))
  covered.writeUInt16BE(start + value.length - headerBytes, 2)
  return covered
}

const renewFingerprint = (message: Buffer): void => {
  const value = valueOf(message, attributes.fingerprint)
  if (value?.length === 4) value.writeUInt32BE((crc32(coveredBy(message, value)) ^ fingerprintMask) >>> 0)
}

const isChannelData = (message: Buffer): boolean => message.length >= 4 && message[0]! >= 0x40

/** The packet that a message from a TURN server carries from a peer, as a view of the message. */
export const relayedIn = (message: Buffer): Buffer | undefined =>
  isChannelData(message)
    ? message.subarray(4, 4 + message.readUInt16BE(2))
    : isOfType(message, types.dataIndication)
    ? valueOf(message, attributes.data)
    : undefined

/**
 * If the message relays a connectivity check whose tie-breaker is 0, changes that to 1 in place. A check that is not
 * signed with `password`, this side's ICE password, is left as it is.
 */
export const repairTieBreaker = (message: Buffer, password: string): void => {
  const check = relayedIn(message)
  if (check === undefined || !isOfType(check, types.bindingRequest)) return
  const tieBreaker = valueOf(check, attributes.controlling) ?? valueOf(check, attributes.controlled)
  const integrity = valueOf(check, attributes.integrity)
  if (tieBreaker?.length !== 8 || tieBreaker.readBigUInt64BE() !== 0n || integrity?.length !== 20) return
  const sign = (): Buffer => createHmac("sha1", password).update(coveredBy(check, integrity)).digest()
  if (!timingSafeEqual(sign(), integrity)) return
  tieBreaker.writeBigUInt64BE(1n)
  sign().copy(integrity)
  renewFingerprint(check)
  if (!isChannelData(message)) renewFingerprint(message)
}
