/** In a large cluster, followers send each other fewer heartbeats without slowing failover. */
import { Effect } from "effect"
import { assert, it } from "vitest"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { advance, agreedHost, idOf, makeCluster, statusOf } from "./cluster.ts"

it("eight nodes send a third of all-to-all heartbeats, and detect a silent host just as fast", () =>
  VirtualTime.runSync(Effect.gen(function*() {
    const cluster = yield* makeCluster()
    yield* cluster.startAll([8, 7, 6, 5, 4, 3, 2, 1])
    let heartbeats = 0
    cluster.lan.network.onDelivery = ({ kind }) => void (kind === "beat" && heartbeats++)
    const { connections } = yield* cluster.lan.stats
    yield* advance(3_000)
    assert.isBelow(heartbeats / 3, 8 * 7 * 20 / 3)
    yield* cluster.lan.detach(idOf(8))
    yield* advance(330)
    assert.equal(yield* agreedHost(cluster.live().slice(1)), idOf(7))
    yield* advance(1_000)
    assert.equal((yield* cluster.lan.stats).connections, connections)
    yield* cluster.lan.detach(idOf(2))
    yield* advance(2_000)
    const { peers } = yield* statusOf(cluster.node(1))
    assert.sameMembers(peers.filter(({ state }) => state !== "up").map(({ peerId }) => peerId), [idOf(8), idOf(2)])
  })))
