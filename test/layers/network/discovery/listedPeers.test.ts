/** Links report which node answers at each address that the user gave. */
import { Context, Effect, Exit, Layer, Scope } from "effect"
import { test } from "vitest"
import * as DiscoveryStatic from "../../../../src/layers/network/discovery/DiscoveryStatic.ts"
import * as BeatChannelNone from "../../../../src/layers/network/health/BeatChannelNone.ts"
import * as NodeIdentityFixed from "../../../../src/layers/network/identity/NodeIdentityFixed.ts"
import * as PeerLinksTcp from "../../../../src/layers/network/links/PeerLinksTcp.ts"
import * as PeerLinksUdp from "../../../../src/layers/network/links/PeerLinksUdp.ts"
import { peerIdOf } from "../../../../src/layers/node/virtual/VirtualNode.ts"
import * as SharedLayers from "../../../../src/layers/server/SharedLayers.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import { PeerLinks } from "../../../../src/services/PeerLinks.ts"
import { Lan } from "../../../journeys/process/nodes.ts"
import { game, until } from "../../server/fleet.ts"

const port = 23_947

test.each([["TCP", PeerLinksTcp], ["UDP", PeerLinksUdp]] as const)(
  "%s: a listed address passes to another node",
  (_, { layer }) =>
    Effect.runPromise(Effect.scoped(Effect.gen(function*() {
      const lan = new Lan()
      const addresses = [lan.nextAddress(), lan.nextAddress(), lan.nextAddress()]
      const start = (rank: number, at: number, peers: ReadonlyArray<string> = []) =>
        Layer.build(
          layer({ address: addresses[at]!, port }).pipe(
            Layer.provide([DiscoveryStatic.layer({ peers, usualPort: port }), BeatChannelNone.layer]),
            Layer.provide([
              SharedLayers.below(game),
              NodeIdentityFixed.layer({ peerId: peerIdOf(rank) }),
              ClusterConfig.layer({ announceEveryMs: 100 })
            ])
          )
        )
      const { listed } = Context.get(yield* start(0, 0, addresses), PeerLinks)
      const finds = (...ranks: ReadonlyArray<number | null>) =>
        until(
          Effect.sync(listed!),
          (all) => ranks.every((rank, at) => all[at]!.peerId === (rank === null ? null : peerIdOf(rank)))
        )
      const first = yield* Scope.make()
      yield* Scope.extend(start(1, 1), first)
      yield* finds(0, 1, null)
      yield* Scope.close(first, Exit.void)
      yield* start(1, 2)
      yield* finds(0, null, 1)
      yield* start(2, 1)
      yield* finds(0, 2, 1)
    })))
)
