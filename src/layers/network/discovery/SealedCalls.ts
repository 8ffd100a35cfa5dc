/**
 * The discovery datagrams of a private cluster: a fixed prefix, then the usual JSON, padded and encrypted. Nodes use a
 * key from the invitation. Thin clients use one from the player key, with which they can search but not announce.
 */
import { concatBytes } from "@noble/hashes/utils.js"
import * as Envelope from "../../../core/network/noise/Envelope.ts"
import { announcementBytesMax } from "../../../protocol/Discovery.ts"
import * as Invitation from "../../../protocol/Invitation.ts"
import { decode } from "./DiscoveryTable.ts"

const prefix = Uint8Array.of(2, 0x68, 0x6c, 0x31)
/** Datagrams are padded with spaces to a multiple of this, which hides the lengths of names. */
const blockBytes = 512

/** Whether a datagram belongs to some private cluster. */
export const isSealed = (datagram: Uint8Array): boolean => prefix.every((byte, at) => datagram[at] === byte)

export interface Seal {
  readonly seal: (call: Uint8Array) => Uint8Array
  /** Returns null unless the datagram was sealed with the same key. */
  readonly open: (datagram: Uint8Array) => Uint8Array | null
}

type RandomBytes = (length: number) => Uint8Array

const sealOf = (key: Uint8Array, randomBytes: RandomBytes): Seal => ({
  seal: (call) => {
    const padded = new Uint8Array(Math.min(Math.ceil(call.length / blockBytes) * blockBytes, announcementBytesMax))
    padded.fill(0x20).set(call)
    return concatBytes(prefix, Envelope.seal(key, padded, randomBytes))
  },
  open: (datagram) =>
    isSealed(datagram) && datagram.length <= 2 * announcementBytesMax
      ? Envelope.open(key, datagram.subarray(prefix.length))
      : null
})

/** An open cluster's datagrams stay as they are. */
const none: Seal = { seal: (call) => call, open: (datagram) => isSealed(datagram) ? null : datagram }

export const ofClient = (playerKey: Invitation.PlayerKey | undefined, randomBytes: RandomBytes): Seal =>
  playerKey === undefined ? none : sealOf(Invitation.clientKeysOf(playerKey).discovery, randomBytes)

/** The seals that a node accepts. The first is for its own announcements; it answers with the seal of the request. */
export const ofNode = (
  invitation: Invitation.Invitation | undefined,
  randomBytes: RandomBytes
): readonly [Seal, ...ReadonlyArray<Seal>] => {
  if (invitation === undefined) return [none]
  const clients = ofClient(Invitation.playerKeyOf(invitation), randomBytes)
  const openRequest = (datagram: Uint8Array): Uint8Array | null => {
    const call = clients.open(datagram)
    const kind = call && decode(call)?.kind
    return kind === "seek" || kind === "prove" ? call : null
  }
  return [sealOf(Invitation.keysOf(invitation).discovery, randomBytes), { seal: clients.seal, open: openRequest }]
}
