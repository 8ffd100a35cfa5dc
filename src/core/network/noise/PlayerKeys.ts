/**
 * The keys of the sessions between a private cluster's servers and its thin clients. All players share the player key,
 * so it alone would let one of them pose as a server to another. The servers therefore share a key pair that only the
 * invitation yields, and the player key is a hash of its public half.
 */
import * as Invitation from "../../../protocol/Invitation.ts"
import type { SealingKeys } from "../udp/Sealing.ts"
import { keyBytes, keyPairOf } from "./KeyPair.ts"

type RandomBytes = SealingKeys["randomBytes"]

/** A server admits every client that has the player key. */
export const ofServer = (invitation: Invitation.Invitation, randomBytes: RandomBytes): SealingKeys => ({
  psk: Invitation.clientKeysOf(Invitation.playerKeyOf(invitation)).sessions,
  keyPair: keyPairOf(Invitation.serverSecretOf(invitation)),
  trusts: () => true,
  randomBytes
})

export const ofPlayer = (playerKey: Invitation.PlayerKey, randomBytes: RandomBytes): SealingKeys => ({
  psk: Invitation.clientKeysOf(playerKey).sessions,
  keyPair: keyPairOf(randomBytes(keyBytes)),
  trusts: (publicKey) => Invitation.isServerOf(playerKey, publicKey),
  randomBytes
})
