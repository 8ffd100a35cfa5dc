import { Clock, Effect, Layer } from "effect"
import assert from "node:assert/strict"
import { test } from "vitest"
import { rehearse } from "../../../src/layers/node/Rehearsal.ts"
import { CurrentGame } from "../../../src/services/host/CurrentGame.ts"
import { ClusterConfig } from "../../../src/services/node/ClusterConfig.ts"
import { Gather } from "../../../src/showcase/games/gather/Gather.ts"
import * as VirtualTime from "../../../src/tools/simulation/time/VirtualTime.ts"

test.each([false, true])(
  "the warm-up replaces its hosts without waiting for a timeout (quorum: %s)",
  (quorum) => {
    const virtualMs = VirtualTime.runSync(Effect.gen(function*() {
      const startMs = yield* Clock.currentTimeMillis
      yield* Effect.provide(rehearse, Layer.merge(CurrentGame.layer(Gather), ClusterConfig.layer({ quorum })))
      return (yield* Clock.currentTimeMillis) - startMs
    }))
    assert.ok(virtualMs < (quorum ? 1_500 : 600), `${virtualMs} ms`)
  }
)
