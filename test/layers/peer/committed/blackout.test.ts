import { Effect } from "effect"
import { assert } from "vitest"
import { freshToken } from "../../../../src/layers/clients/Tokens.ts"
import type { GroupDisk } from "../../../../src/layers/consensus/group/RaftGroupStorageMemory.ts"
import { mainRoom } from "../../../../src/protocol/Ids.ts"
import { GameClient } from "../../../../src/services/clients/GameClient.ts"
import { inTime } from "../../node/mesh/checks.ts"
import { advance, stateOf } from "../../node/mesh/cluster.ts"
import { founded, make, together } from "./playing.ts"

inTime(
  "after a blackout, a committed game keeps seats for machines that boot slowly, but not for ever",
  () =>
    Effect.gen(function*() {
      const cluster = yield* make({ settings: { seatKeptMs: 300, seatKeptAfterRestartMs: 4_000 } })
      const disks = new Map<number, GroupDisk>()
      yield* founded(cluster, [1, 2, 3], {}, disks)
      // Not bots, which give up their seats as their node ends. A leader could still write that to its own disk.
      for (const node of cluster.live()) {
        const player = { token: yield* freshToken, profile: { name: `player ${node.n}`, color: "#123456" } }
        const seated = Effect.flatMap(GameClient, (client) => client.take(mainRoom, player))
        yield* cluster.inside(node, Effect.scoped(Effect.zipRight(seated, Effect.never)))
      }
      yield* advance(200)
      const nodes = cluster.live()
      const acceptedBefore = nodes[0]!.standings.at(-1)!.reign!
      for (const { peerId } of nodes) yield* cluster.lan.detach(peerId)
      for (const node of nodes) yield* cluster.kill(node)
      yield* advance(500)
      for (const { n, peerId } of nodes) {
        disks.get(n)!.crash()
        yield* cluster.start(n, { disk: disks.get(n)!, acceptedBefore })
        yield* cluster.lan.attach(peerId)
      }
      const leader = yield* together(cluster, [1, 2, 3])
      yield* advance(1_500)
      assert.deepStrictEqual((yield* stateOf(leader)).seats.map(({ awaySince }) => awaySince !== null), [
        true,
        true,
        true
      ])
      yield* advance(3_500)
      assert.isEmpty((yield* stateOf(leader)).seats)
    })
)
