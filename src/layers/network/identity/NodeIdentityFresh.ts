/** A new identity on every start. */
import { Layer } from "effect"
import { randomBytes } from "node:crypto"
import { hostname } from "node:os"
import { idOfKey } from "../../../core/network/noise/KeyedId.ts"
import { keyBytes, keyPairOf } from "../../../core/network/noise/KeyPair.ts"
import { nameOf, type PeerId } from "../../../protocol/Ids.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import * as NodeIdentityFixed from "./NodeIdentityFixed.ts"

export interface Options {
  /**
   * The node's display name, 1 to 48 printable characters.
   * @default the machine's name and the first digits of the id
   */
  readonly name?: string | undefined
}

/** The name of a node that was not given one. */
export const defaultName = (peerId: PeerId): string => {
  const machine = nameOf(hostname().split(".")[0]!, 40)
  return `${machine === "" ? "node" : machine}-${peerId.slice(0, 4)}`
}

/** The id is the hash of a key from the system's secure generator. `accept` stores nothing. */
export const layer = ({ name }: Options = {}): Layer.Layer<NodeIdentity> =>
  Layer.sync(NodeIdentity, () => {
    const keyPair = keyPairOf(randomBytes(keyBytes))
    const peerId = idOfKey(keyPair.publicKey)
    return NodeIdentityFixed.make({ peerId, keyPair, name: name ?? defaultName(peerId) })
  })
