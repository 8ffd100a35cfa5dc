/** Node ids that are a hash of the node's public key, so that every peer can check who owns one. */
import { sha256 } from "@noble/hashes/sha2.js"
import { bytesToHex } from "@noble/hashes/utils.js"
import type { PeerId } from "../../../protocol/Ids.ts"

/** The middle of such an id, between 96 bits of hash. It starts with UUID version 8, so no random id has it. */
const mark = "8e1d-a0c5"

export const idOfKey = (publicKey: Uint8Array): PeerId => {
  const hex = bytesToHex(sha256(publicKey))
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-${mark}-${hex.slice(12, 24)}` as PeerId
}

/** Whether an id claims to be the hash of a key. */
export const isKeyed = (peerId: PeerId): boolean => peerId.startsWith(mark, 14)
