/** A new identity on every start. */
import { Layer } from "effect"
import { randomUUID } from "node:crypto"
import { hostname } from "node:os"
import { nameOf, PeerId } from "../../protocol/Ids.ts"
import { NodeIdentity } from "../../services/NodeIdentity.ts"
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

/** The id comes from the system's generator, because Effect's has only a 32-bit seed. `accept` stores nothing. */
export const layer = ({ name }: Options = {}): Layer.Layer<NodeIdentity> =>
  Layer.sync(NodeIdentity, () => {
    const peerId = PeerId.make(randomUUID())
    return NodeIdentityFixed.make({ peerId, name: name ?? defaultName(peerId) })
  })
