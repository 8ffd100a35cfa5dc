/**
 * The keys of one session, agreed in its first signals. Every invited node can read and forge signals, and some forward
 * packets. With these keys, neither they nor a server can insert a packet or a connection into a running session.
 */
import { equalBytes } from "@noble/ciphers/utils.js"
import * as Envelope from "../../../core/network/noise/Envelope.ts"
import type { KeyPair } from "../../../core/network/noise/KeyPair.ts"
import { deriveKey } from "../../../protocol/Invitation.ts"

export interface SessionKeys {
  readonly seal: (packet: Uint8Array) => Uint8Array
  readonly open: (sealed: Uint8Array) => Uint8Array | null
  /** Signs and checks the description of a later connection, which holds its DTLS fingerprint. */
  readonly sign: (connection: number, sdp: string) => Uint8Array
  readonly verify: (connection: number, sdp: string, proof: Uint8Array) => boolean
}

/** `senders` name this side and the other, uniquely for the session. Returns null if the peer's key is invalid. */
export const agree = (
  own: KeyPair,
  theirs: Uint8Array,
  senders: readonly [own: string, theirs: string],
  randomBytes: (length: number) => Uint8Array
): SessionKeys | null => {
  let secret: Uint8Array
  try {
    secret = own.agree(theirs)
  } catch {
    return null
  }
  const [send, receive] = senders.map((sender) => deriveKey(secret, `packets of ${sender}`))
  const mac = (sender: string, connection: number, sdp: string): Uint8Array =>
    deriveKey(secret, `description of ${sender} ${connection} ${sdp}`)
  return {
    seal: (packet) => Envelope.seal(send!, packet, randomBytes),
    open: (sealed) => Envelope.open(receive!, sealed),
    sign: (connection, sdp) => mac(senders[0], connection, sdp),
    verify: (connection, sdp, proof) => equalBytes(mac(senders[1], connection, sdp), proof)
  }
}
