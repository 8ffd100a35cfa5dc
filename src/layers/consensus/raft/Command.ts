/**
 * The encoding of commands in the log. A command either opens a session or belongs to one and carries a sequence number
 * (dissertation, 6.3). A session's id is the index of the entry that opened it, so a late duplicate of that entry
 * cannot reopen an expired session. A third kind, the note, is metadata from a leader that the state machine never
 * sees.
 */

/** The header before a command's body: kind, session, number, acknowledged. */
export const headerBytes = 19
const kindOpen = 0
const kindNumbered = 1
const kindNote = 2
const integerBytes = 6
const nonceBytes = 16

export type Command =
  /** The proposer recognises its own entry by `nonce`. */
  | { readonly _tag: "open"; readonly nonce: string }
  | {
    readonly _tag: "numbered"
    readonly session: number
    readonly number: number
    readonly acknowledged: number
    readonly body: Uint8Array
  }
  /** Only a leader may append a note. */
  | { readonly _tag: "note"; readonly body: Uint8Array }

/** `nonce` is 16 ASCII characters. */
export const open = (nonce: string): Uint8Array => {
  const bytes = new Uint8Array(1 + nonceBytes)
  bytes[0] = kindOpen
  new TextEncoder().encodeInto(nonce, bytes.subarray(1))
  return bytes
}

/** Writes an integer in big-endian order. */
const setInteger = (bytes: Uint8Array, at: number, value: number): void => {
  for (let i = integerBytes - 1, rest = value; i >= 0; i--, rest = Math.floor(rest / 0x100)) {
    bytes[at + i] = rest % 0x100
  }
}

/** Small commands share a buffer, because the garbage collector tracks each buffer for as long as the log keeps it. */
const slabBytes = 8_192
let slab = new ArrayBuffer(0)
let slabUsed = 0

const allocate = (length: number): Uint8Array => {
  if (length > slabBytes / 8) return new Uint8Array(length)
  if (slabUsed + length > slab.byteLength) {
    slab = new ArrayBuffer(slabBytes)
    slabUsed = 0
  }
  slabUsed += length
  return new Uint8Array(slab, slabUsed - length, length)
}

export const numbered = (session: number, number: number, acknowledged: number, body: Uint8Array): Uint8Array => {
  const bytes = allocate(headerBytes + body.length)
  bytes[0] = kindNumbered
  setInteger(bytes, 1, session)
  setInteger(bytes, 7, number)
  setInteger(bytes, 13, acknowledged)
  bytes.set(body, headerBytes)
  return bytes
}

export const note = (body: Uint8Array): Uint8Array => {
  const bytes = new Uint8Array(1 + body.length)
  bytes[0] = kindNote
  bytes.set(body, 1)
  return bytes
}

/** Avoids a DataView, which would allocate one more object per command on every node. */
const integerAt = (bytes: Uint8Array, at: number): number =>
  (bytes[at]! * 0x100 + bytes[at + 1]!) * 0x1_0000_0000
  + ((bytes[at + 2]! << 24 | bytes[at + 3]! << 16 | bytes[at + 4]! << 8 | bytes[at + 5]!) >>> 0)

/** Returns null if the bytes are not a valid command. */
export const parse = (bytes: Uint8Array): Command | null => {
  if (bytes[0] === kindOpen && bytes.length === 1 + nonceBytes) {
    return { _tag: "open", nonce: String.fromCharCode(...bytes.subarray(1)) }
  }
  if (bytes[0] === kindNote) return { _tag: "note", body: bytes.subarray(1) }
  if (bytes[0] !== kindNumbered || bytes.length < headerBytes) return null
  return {
    _tag: "numbered",
    session: integerAt(bytes, 1),
    number: integerAt(bytes, 7),
    acknowledged: integerAt(bytes, 13),
    body: bytes.subarray(headerBytes)
  }
}
