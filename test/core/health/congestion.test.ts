import { assert, it } from "vitest"
import { remainingMs } from "../../../src/core/election/health/CutOff.ts"
import { initial, type Linked } from "../../../src/core/election/health/State.ts"
import { step } from "../../../src/core/election/health/Step.ts"
import type { PeerId } from "../../../src/protocol/Ids.ts"

const options = { beatEveryMs: 50, suspectAfterMs: 250, abandonAfterMs: 10_000, stalledAfterMs: 2_000 }
const [bo, cy] = ["bo", "cy"] as [PeerId, PeerId]

/** A node whose peers have answered punctually for five seconds. */
const nodeWith = (peers: ReadonlyArray<PeerId>, isInternet = true) => {
  const state = initial<Linked>({ ...options, isInternet }, null)
  let now = 0
  for (const peerId of peers) step(state, { _tag: "up", now, peer: { peerId, via: [] } })
  const node = {
    /** Each peer's heartbeats show this round trip, or with null do not arrive. Returns how many Bo was sent. */
    run: (ms: number, roundTripMs: number | null) => {
      let heartbeats = 0
      for (const end = now + ms; now < end; now += 50) {
        const outputs = step(state, { _tag: "tick", now, held: 0, streamed: () => 0 })
        heartbeats += outputs.filter((output) => output._tag === "beat" && output.to.peerId === bo).length
        for (const from of roundTripMs === null ? [] : peers) {
          const { sentAt, sentNumber } = state.peers.get(from)!
          const echo = sentNumber!
          const echoAgeMs = now - sentAt[echo % 64]! - roundTripMs!
          const heartbeat = { number: state.sent, echo, echoAgeMs, passed: 0, reign: null }
          step(state, { _tag: "heard", now, from, heartbeat, way: "link" })
        }
      }
      return heartbeats
    },
    down: (peerId: PeerId, hasLeft: boolean) => step(state, { _tag: "down", peerId, renewed: false, hasLeft }),
    waitsS: () => Math.round(remainingMs(state, now) / 1_000),
    suspects: () => state.peers.get(bo)!.suspect
  }
  node.run(5_000, 40)
  return node
}

it("heartbeats slow down and the timeout grows while a queue lasts, but not on a LAN", () => {
  const [node, onLan] = [true, false].map((isInternet) => nodeWith([bo], isInternet))
  assert.isBelow(node!.run(2_000, 640), 12)
  assert.equal(onLan!.run(2_000, 640), 40)
  assert.equal(onLan!.waitsS(), 0)
  node!.run(2_000, null)
  assert.isFalse(node!.suspects())
  node!.run(6_000, 40)
  assert.deepEqual([node!.run(1_000, 40), node!.waitsS()], [20, 0])
  node!.run(1_500, null)
  assert.isTrue(node!.suspects())
})

it("a route that has become longer stops counting as a queue", () => {
  const node = nodeWith([bo])
  node.run(40_000, 340)
  assert.deepEqual([node.run(1_000, 340), node.waitsS()], [20, 0])
})

it.each([
  ["no heartbeat was late", [bo], 0, 0],
  ["one was", [bo], 50, 5],
  ["they kept arriving late", [bo], 1_000, 20],
  ["those of two peers were late", [bo, cy], 50, 120]
])("a node waits before it plays alone if %s", (_, peers, lateForMs, seconds) => {
  const node = nodeWith(peers)
  node.run(lateForMs, 640)
  for (const peerId of peers) node.down(peerId, false)
  assert.equal(node.waitsS(), seconds)
  node.run(1_000 * seconds, null)
  assert.equal(node.waitsS(), 0)
})

it("does not wait for a peer that has left", () => {
  const node = nodeWith([bo, cy])
  node.run(1_000, 640)
  assert.deepEqual([bo, cy].map((peerId) => [node.down(peerId, true), node.waitsS()][1]), [20, 0])
})
