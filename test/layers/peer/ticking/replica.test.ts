/** A replica whose reign changes while it is working. */
import { assert, describe, it } from "@effect/vitest"
import { Effect, Layer, Option, Stream } from "effect"
import * as Supervision from "../../../../src/layers/hosting/faults/Supervision.ts"
import * as StallsWatch from "../../../../src/layers/network/health/StallsWatch.ts"
import * as NodeIdentityFixed from "../../../../src/layers/network/identity/NodeIdentityFixed.ts"
import * as MessageQueuesBounded from "../../../../src/layers/network/queues/MessageQueuesBounded.ts"
import * as ReplicaFolding from "../../../../src/layers/peer/ticking/ReplicaFolding.ts"
import type { RoomId, Seq } from "../../../../src/protocol/Ids.ts"
import { ref, type Reign } from "../../../../src/protocol/Reign.ts"
import { Election, type ElectionService, type Standing } from "../../../../src/services/Election.ts"
import { CurrentGame } from "../../../../src/services/host/CurrentGame.ts"
import { Replica } from "../../../../src/services/host/Replica.ts"
import { MessageQueues } from "../../../../src/services/MessageQueues.ts"
import { type Detector, FailureDetector } from "../../../../src/services/network/FailureDetector.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import { type Links, PeerLinks } from "../../../../src/services/PeerLinks.ts"
import { peer } from "../../clients/sessions/memoryGame.ts"
import { tallyOf } from "../../node/mesh/tally.ts"

const main = "main" as RoomId
const host = peer(3)
const reignOf = (epoch: number): Reign => {
  const reign = { epoch: epoch as Reign["epoch"], host }
  return { ...reign, members: [peer(1), host], root: reign }
}
const standingIn = (epoch: number): Standing => ({
  role: "peer",
  reign: reignOf(epoch),
  claim: null,
  cause: "crash",
  over: []
})

describe("a replica", () => {
  for (
    const [isOver, what] of [
      [false, "lets screens see what its host does"],
      [true, "lets them see nothing more"]
    ] as const
  ) {
    it.scoped(`${what}${isOver ? " under a reign that ends while it applies the events" : ""}`, () =>
      Effect.gen(function*() {
        let hasAcknowledged = false
        const election = {
          now: () => standingIn(isOver && hasAcknowledged ? 6 : 5),
          watch: () => Effect.void,
          awaitsHost: () => false,
          weigh: () => Effect.void
        } as Partial<ElectionService> as ElectionService
        const links = { send: () => Effect.sync(() => hasAcknowledged = true) } as Partial<Links> as Links
        const context = yield* Layer.build(
          ReplicaFolding.layer.pipe(
            Layer.provide(Supervision.layerGateway),
            Layer.provideMerge(Layer.mergeAll(
              Layer.succeed(FailureDetector, { watch: () => Effect.void } as Partial<Detector> as Detector),
              Layer.succeed(Election, election),
              Layer.succeed(PeerLinks, { ...links, watch: () => Effect.void }),
              MessageQueuesBounded.layer,
              Layer.provideMerge(StallsWatch.layer, ClusterConfig.layer()),
              NodeIdentityFixed.layer({ peerId: peer(1) }),
              CurrentGame.layer(tallyOf())
            ))
          )
        )
        yield* Effect.provide(
          Effect.gen(function*() {
            const queues = yield* MessageQueues
            const replica = yield* Replica
            queues.offer("replication", {
              from: host,
              message: {
                _tag: "events",
                reign: ref(reignOf(5)),
                logs: [{
                  room: main,
                  after: null,
                  events: [
                    { _tag: "opened", seq: 1 as Seq, room: main, seed: 1 },
                    { _tag: "tick", seq: 2 as Seq, inputs: [] }
                  ],
                  shown: 2 as Seq,
                  digest: null
                }]
              }
            })
            for (let i = 0; i < 20; i++) yield* Effect.yieldNow()
            assert.strictEqual((yield* replica.state(main))?.seq, 2 as Seq)
            const shown = yield* Stream.runHead(Stream.interruptWhen(replica.shown(main), Effect.yieldNow()))
            assert.strictEqual(Option.isSome(shown), !isOver)
          }),
          context
        )
      }))
  }
})
