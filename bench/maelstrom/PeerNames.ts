/** Maps Maelstrom's node names to peer ids. The mapping is the same on every node, whatever the order of the names. */
import { createHash } from "node:crypto"
import { PeerId } from "../../src/protocol/Ids.ts"

/** A version 8 UUID (RFC 9562, 5.8) derived from the name's SHA-256. */
export const peerIdOf = (name: string): PeerId => {
  const digest = createHash("sha256").update(`maelstrom ${name}`).digest()
  digest[6] = (digest[6]! & 0x0f) | 0x80
  digest[8] = (digest[8]! & 0x3f) | 0x80
  const hex = digest.toString("hex")
  return PeerId.make(
    [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20, 32)].join("-")
  )
}
