import { assert, describe, it } from "vitest"
import { initial, type Linked } from "../../src/core/election/health/State.ts"
import { step } from "../../src/core/election/health/Step.ts"
import type { PeerId } from "../../src/protocol/Ids.ts"

const peerId = "B" as PeerId

describe("a heartbeat that announces a shutdown", () => {
  const restarted = () => {
    const state = initial<Linked>({
      beatEveryMs: 50,
      suspectAfterMs: 250,
      abandonAfterMs: 2_000,
      stalledAfterMs: 2_000
    }, null)
    const tick = () => step(state, { _tag: "tick", now: 0, held: 0, streamed: () => 0 })
    const up = () => step(state, { _tag: "up", now: 0, peer: { peerId, via: [] } })
    up()
    tick()
    step(state, { _tag: "down", peerId, renewed: false })
    up()
    tick()
    const hear = (number: number, echo: number, leaving: boolean) => {
      const heartbeat = { number, echo, echoAgeMs: 0, passed: 0, reign: null, ...(leaving && { leaving }) }
      const outputs = step(state, { _tag: "heard", now: 0, from: peerId, heartbeat, way: "datagram" })
      return [outputs.some(({ _tag }) => _tag === "leaving"), state.peers.get(peerId)!.leaving]
    }
    return hear
  }

  it("counts if the linked process sent it", () => assert.deepStrictEqual(restarted()(1, 2, true), [true, true]))

  it("is ignored if it comes late from the peer's previous process", () =>
    assert.deepStrictEqual(restarted()(900, 1, true), [false, false]))

  it("is overruled by a later one that does not", () => {
    const hear = restarted()
    hear(1, 2, true)
    assert.deepStrictEqual(hear(2, 2, false), [false, false])
  })
})
