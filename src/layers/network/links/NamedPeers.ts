/** Lists a cluster's servers by name, for transports on which a node has no address that an operator could give. */
import { Effect, Layer } from "effect"
import type { PeerId } from "../../../protocol/Ids.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"

/** Replaces the links' `listed`. As at an address, the node that has last linked under a name counts for it. */
export const layer = (names: ReadonlyArray<string>): Layer.Layer<PeerLinks, never, NodeIdentity | PeerLinks> =>
  Layer.scoped(
    PeerLinks,
    Effect.gen(function*() {
      const links = yield* PeerLinks
      const self = yield* NodeIdentity
      const found = new Map<string, PeerId | null>(names.map((name) => [name, name === self.name ? self.peerId : null]))
      yield* links.watch((change) =>
        Effect.sync(() => {
          if (change._tag !== "up") return
          const { name, peerId } = change.peer
          if (found.has(name) && name !== self.name) found.set(name, peerId)
        })
      )
      return { ...links, listed: () => Array.from(found, ([given, peerId]) => ({ given, address: null, peerId })) }
    })
  )
