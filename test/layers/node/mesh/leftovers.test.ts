/** What a node must forget when a partition heals or a peer falls silent. */
import { Effect } from "effect"
import { assert } from "vitest"
import { ownState } from "../../../../src/core/room/context/OwnState.ts"
import { hashToken } from "../../../../src/core/room/SeatTokens.ts"
import { type InputNumber, mainRoom, type SeatId, type SeatToken } from "../../../../src/protocol/Ids.ts"
import { ref, type ReignRef } from "../../../../src/protocol/Reign.ts"
import { inTime } from "./checks.ts"
import { advance, idOf, makeCluster, stateOf, statusOf } from "./cluster.ts"
import { hostAndPuppet } from "./hostAndPuppet.ts"
import * as Puppet from "./puppet.ts"
import { tallyOf, type TallyState } from "./tally.ts"

const game = tallyOf({ tickRate: 5 })

inTime(
  "an input that was buffered before a heal does not replace a newer one with its number",
  () =>
    Effect.gen(function*() {
      const { cluster, puppet, reign } = yield* hostAndPuppet([], { game })
      const state = stateOf(cluster.node(2))
      const seat = 1 as SeatId
      const input = (under: ReignRef, add: number) =>
        puppet.say(2, "input", {
          _tag: "inputs",
          reign: under,
          room: mainRoom,
          seat,
          inputs: [[1 as InputNumber, { add }]]
        })
      const player = { tokenHash: hashToken("1".repeat(32) as SeatToken), profile: { name: "Mia", color: "#abcdef" } }
      yield* puppet.say(2, "input", { _tag: "take-seat", reign, room: mainRoom, node: idOf(1), ...player })
      yield* advance(10)
      // Start right after a tick, so that the first input is still buffered at the heal.
      const { clock } = yield* state
      while ((yield* state).clock === clock) yield* advance(5)
      yield* input(reign, 1)
      yield* advance(5)
      yield* puppet.say(2, "bully", { _tag: "heal-yield", reign: { ...reign, host: idOf(1) }, to: reign })
      yield* advance(5)
      const healed = Puppet.ofKind(puppet.heard.bully, "coordinator").at(-1)!
      assert.strictEqual(healed.cause, "heal")
      yield* input(ref(healed.reign), 2)
      yield* advance(400)
      assert.deepInclude((ownState((yield* state).game) as TallyState).seats[seat], { sum: 2, count: 1 })
    })
)

inTime(
  "a slow node that falls silent no longer counts as too slow, although its link is still up",
  () =>
    Effect.gen(function*() {
      const settings = { beatEveryMs: 200, suspectAfterMs: 1_000, abandonAfterMs: 60_000 }
      const cluster = yield* makeCluster({ game, settings })
      const status = statusOf(yield* cluster.start(2))
      const slow = yield* cluster.start(1, { settings: { beatEveryMs: 500 } })
      yield* advance(13_000)
      assert.deepStrictEqual((yield* status).tooSlow, ["node 1"])
      yield* cluster.freeze(slow)
      yield* advance(3_000)
      const { peers, tooSlow } = yield* status
      assert.deepStrictEqual(peers.map(({ state }) => state), ["suspect"])
      assert.isEmpty(tooSlow)
    })
)
