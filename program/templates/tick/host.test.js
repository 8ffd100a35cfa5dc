import { Effect } from "effect"
import { BotsPlaying, VirtualLan, VirtualNode } from "hostless/layers"
import { mainRoom } from "hostless/protocol"
import { NodeStatus } from "hostless/services"
import { VirtualTime } from "hostless/simulation"
import { strict as assert } from "node:assert"
import { test } from "node:test"
import game from "./game.js"

const status = Effect.flatMap(NodeStatus, (node) => node.status)

/** Starts three nodes, lets two bots play on one that is not the host, and kills the host. */
const killed = Effect.gen(function*() {
  const lan = yield* VirtualLan.make()
  const nodes = yield* Effect.forEach([1, 2, 3], (rank) => VirtualNode.start(lan, { game, rank }))
  yield* Effect.sleep("5 seconds")
  const { host } = yield* nodes[0].run(status)
  const survivor = nodes.find(({ peerId }) => peerId !== host)
  for (const name of ["Ada", "Bo"]) {
    yield* Effect.forkScoped(survivor.run(BotsPlaying.play({ room: mainRoom, profile: { name, color: "#3f9bdc" } })))
  }
  yield* Effect.sleep("6 seconds")
  const before = yield* survivor.run(status)
  yield* nodes.find(({ peerId }) => peerId === host).kill
  yield* Effect.sleep("6 seconds")
  return { before, after: yield* survivor.run(status) }
})

test("the game continues without loss when the host dies", () => {
  // A different seed gives a different order of events.
  const { after, before } = VirtualTime.runSync(killed, { seed: 1 })
  assert.notEqual(after.host, before.host)
  assert.equal(after.counters.lossesTold, 0)
  for (const at of [0, 1]) assert.ok(after.players[at].lastInput > before.players[at].lastInput)
})
