/** Node ids that are a hash of the node's public key, so that every peer can check who owns one. */
import { sha256 } from "@noble/hashes/sha2.js"
import { bytesToHex } from "@noble/hashes/utils.js"
import type { PeerId } from "../../protocol/Ids.ts"

/** The third group of such an id. It starts with UUID version 8, so no random (version 4) id has it. */
const mark = "8e1d"

export const idOfKey = (publicKey: Uint8Array): PeerId => {
  const hash = sha256(publicKey)
  hash[6] = 0x80 | (hash[6]! & 0x3f)
  const hex = bytesToHex(hash)
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-${mark}-${hex.slice(12, 16)}-${hex.slice(16, 28)}` as PeerId
}

/** Whether an id claims to be the hash of a key. */
export const isKeyed = (peerId: PeerId): boolean => peerId.slice(14, 18) === mark
