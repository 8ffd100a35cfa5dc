/** A 32-bit word as eight hex digits. */
export const wordToHex = (word: number): string => (word >>> 0).toString(16).padStart(8, "0")

/** Concatenates any number of byte arrays. Spreading a long list into `concatBytes` would overflow the stack. */
export const joined = (parts: ReadonlyArray<Uint8Array>): Uint8Array => {
  const whole = new Uint8Array(parts.reduce((bytes, part) => bytes + part.length, 0))
  let at = 0
  for (const part of parts) {
    whole.set(part, at)
    at += part.length
  }
  return whole
}

/** A multiple of 3, so that only the last piece is padded. */
const base64PieceBytes = 3 * 4_096

/** Effect's encoder joins the text character by character, which stalls a node for half a second on a large room. */
export const toBase64 = (bytes: Uint8Array): string => {
  const pieces: Array<string> = []
  for (let at = 0; at < bytes.length; at += base64PieceBytes) {
    pieces.push(btoa(Reflect.apply(String.fromCharCode, null, bytes.subarray(at, at + base64PieceBytes))))
  }
  return pieces.join("")
}
