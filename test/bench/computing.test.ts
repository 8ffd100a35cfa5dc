import { assert, describe, it } from "vitest"
import { bytes } from "../../bench/computing/Bytes.ts"
import * as Network from "../../bench/computing/Network.ts"
import * as Played from "../../bench/computing/Played.ts"
import { games } from "../../src/entries/games.ts"

const calm = { lagMs: 10, jitterMs: 0, loss: 0 }
const periodMs = 1_000 / 60

describe("the architecture comparison", () => {
  it("without jitter, latency is the round trip plus the wait for the host's next tick", () => {
    for (const inOrder of [true, false]) {
      const { latePercent, latencyMs } = Network.hosted(calm, 600, periodMs, inOrder)
      assert.strictEqual(latePercent, 0)
      assert.closeTo(latencyMs.p50!, periodMs + 10, 0.1)
    }
  })

  it("lockstep latency is the network delay in ticks, plus one of slack", () => {
    const { latePercent, latencyMs } = Network.lockstep(calm, 600, periodMs, 4)
    assert.strictEqual(latePercent, 0)
    assert.closeTo(latencyMs.p50!, 2 * periodMs, 0.1)
  })

  it("in lockstep, everyone waits for the latest player", () => {
    const lossy = { ...calm, loss: 0.05 }
    const four = Network.lockstep(lossy, 6_000, periodMs, 4)
    const two = Network.lockstep(lossy, 6_000, periodMs, 2)
    assert.isAbove(four.latePercent, two.latePercent)
  })

  it("detects a diverging node by its state hash", () => {
    for (const name of ["gather", "pong"]) {
      const found = Played.divergence(Played.play(games[name]!, 4, 10), 60)
      assert.isAbove(found.differing, 0)
      assert.isAtMost(found.foundAfterTicks!, 60)
    }
  })

  it("keeps playing after a match ends, and counts bytes for all three architectures", () => {
    const played = Played.play(games["pong"]!, 4, 10)
    assert.lengthOf(played.entries.filter(({ event }) => event._tag === "tick"), 600)
    const { lockstep, ordered, views } = bytes(played.game, 4, 10)
    for (const { busiest, down } of [lockstep, ordered, views]) assert.isAtLeast(busiest, down)
  })
})
