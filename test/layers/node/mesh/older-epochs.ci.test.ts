/** Raft's figure 8: a majority that holds an event of an older epoch is not enough to show it. */
import { Effect } from "effect"
import { assert, it } from "vitest"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { advance, agreedHost, makeCluster, stateOf } from "./cluster.ts"
import { tallyOf } from "./tally.ts"

for (const election of ["bully", "raft"] as const) {
  it(`a new host with a quorum shows its predecessor's last events only together with its own (${election})`, () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const latencyMs = 10
      const cluster = yield* makeCluster({ election, game: tallyOf(), latencyMs, settings: { quorum: true } })
      yield* cluster.startAll([1, 2, 3])
      const peerId = yield* agreedHost(cluster.live())
      const others = cluster.live().filter((node) => node.peerId !== peerId)
      // Wait until the followers have just received a tick, which they may not show yet.
      const { reign, seq } = yield* stateOf(others[0]!)
      while ((yield* stateOf(others[0]!)).seq === seq) yield* advance(1)
      yield* cluster.kill(cluster.live().find((node) => node.peerId === peerId)!)
      yield* advance(2_000)
      for (const { views } of others) {
        const later = views.filter(({ view }) => view.seq > seq)
        assert.isNotEmpty(later)
        assert.isAbove(later[0]!.epoch, reign.epoch)
      }
    })))
}
