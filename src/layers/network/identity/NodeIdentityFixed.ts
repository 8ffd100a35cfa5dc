/** A fixed identity, for tests and simulations. Nothing is stored. */
import { Effect, Layer } from "effect"
import { PeerId } from "../../../protocol/Ids.ts"
import { type Identity, NodeIdentity } from "../../../services/network/NodeIdentity.ts"

export interface Options extends Partial<Omit<Identity, "peerId" | "accept">> {
  /** A lower-case UUID. */
  readonly peerId: string
}

/** By default the name is derived from the id, the incarnation is 0, and no reign was accepted before. */
export const make = (
  { acceptedBefore = null, incarnation = 0, keyPair, peerId, name = `node-${peerId.slice(0, 4)}` }: Options
): Identity => ({
  peerId: PeerId.make(peerId),
  name,
  incarnation,
  acceptedBefore,
  accept: () => Effect.void,
  ...keyPair && { keyPair }
})

export const layer = (options: Options) => Layer.sync(NodeIdentity, () => make(options))
