/** A new identity on every start. */
import { Layer } from "effect"
import { randomBytes } from "node:crypto"
import { hostname } from "node:os"
import { idOfKey } from "../../../core/network/noise/KeyedId.ts"
import { keyBytes, type KeyPair, keyPairOf } from "../../../core/network/noise/KeyPair.ts"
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

/** A key from the system's secure generator, and the id that is its hash. */
export const generate = (): { readonly keyPair: KeyPair; readonly peerId: PeerId } => {
  const keyPair = keyPairOf(randomBytes(keyBytes))
  return { keyPair, peerId: idOfKey(keyPair.publicKey) }
}

/** `accept` stores nothing. */
export const layer = ({ name }: Options = {}): Layer.Layer<NodeIdentity> =>
  Layer.sync(NodeIdentity, () => {
    const { keyPair, peerId } = generate()
    return NodeIdentityFixed.make({ peerId, keyPair, name: name ?? defaultName(peerId) })
  })
