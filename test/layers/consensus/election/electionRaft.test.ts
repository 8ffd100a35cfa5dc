/** A leader was paused, and its log was closed meanwhile because its group merged into another. */
import { Effect, Layer, Stream } from "effect"
import { assert, it } from "vitest"
import * as ElectionRaft from "../../../../src/layers/consensus/election/ElectionRaft.ts"
import * as FailureDetectorBeats from "../../../../src/layers/network/health/FailureDetectorBeats.ts"
import * as StallsWatch from "../../../../src/layers/network/health/StallsWatch.ts"
import * as NodeIdentityFixed from "../../../../src/layers/network/identity/NodeIdentityFixed.ts"
import * as MessageQueuesBounded from "../../../../src/layers/network/queues/MessageQueuesBounded.ts"
import * as VirtualLan from "../../../../src/layers/node/virtual/VirtualLan.ts"
import { type GroupStanding, RaftGroup, type RaftGroupService } from "../../../../src/services/consensus/RaftGroup.ts"
import { RaftLogError } from "../../../../src/services/consensus/RaftLog.ts"
import { CurrentGame } from "../../../../src/services/host/CurrentGame.ts"
import { Stalls } from "../../../../src/services/network/Stalls.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { idOf } from "../../node/mesh/cluster.ts"
import { tallyOf } from "../../node/mesh/tally.ts"

it("pauses between leadership checks, so that it can learn why they fail", () =>
  VirtualTime.runSync(Effect.scoped(Effect.gen(function*() {
    const self = idOf(1)
    let asked = 0
    let stallEnd = -Infinity
    const closed = new RaftLogError({ reason: "stopped", detail: "this node is being closed" })
    const standing = {
      group: "0123456789abcdef",
      term: 1,
      leader: self,
      voters: [self],
      learners: [],
      note: null,
      // Stop answering eventually, so that this test fails instead of looping forever.
      log: { read: () => Effect.suspend(() => ++asked > 100 ? Effect.never : Effect.fail(closed)) }
    } as unknown as GroupStanding
    const group: RaftGroupService = {
      now: () => standing,
      changes: Stream.never,
      watch: () => Effect.void,
      note: () => false,
      guard: () => Effect.void,
      recover: Effect.succeed(false),
      look: () => {}
    }
    const lan = yield* VirtualLan.make()
    yield* Layer.build(ElectionRaft.layer.pipe(
      Layer.provide(Layer.succeed(RaftGroup, group)),
      Layer.provide(FailureDetectorBeats.layer),
      Layer.provide(Layer.effect(
        Stalls,
        Effect.map(Stalls, (stalls) => ({ ...stalls, changes: Stream.never, lastEnd: Effect.sync(() => stallEnd) }))
      )),
      Layer.provide(StallsWatch.layer),
      Layer.provide(lan.links),
      Layer.provide(lan.discovery),
      Layer.provide(lan.heartbeats),
      Layer.provide(MessageQueuesBounded.layer),
      Layer.provide(NodeIdentityFixed.layer({ peerId: self })),
      Layer.provide(ClusterConfig.layer({ quorum: true, election: "raft" })),
      Layer.provide(CurrentGame.layer(tallyOf()))
    ))
    yield* Effect.sleep(500)
    stallEnd = 500
    yield* Effect.sleep(1_000)
    assert.isAbove(asked, 1)
    assert.isAtMost(asked, 11)
  }))))
