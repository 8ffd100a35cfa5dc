/** The Rapier recipe of docs/real-time.md. */
import { assert, beforeAll, it } from "vitest"
import { Balls } from "../../docs/fragments/physics.ts"
import { prepare } from "../../src/entries/games.ts"
import { decodeBody, encodeBody } from "../../src/protocol/Frame.ts"
import * as Simulation from "../../src/tools/simulation/Simulation.ts"
import { testRoom } from "../../src/tools/testkit/index.ts"
import { at, C, crash } from "../tools/simulation/mutants/scenario.ts"

beforeAll(() => prepare(Balls))

it("a state that was sent to another node continues with the same bits", () => {
  const [local, remote] = [0, 1].map(() => testRoom(Balls, { players: ["Ada", "Bo", "Cleo"] }))
  const start = local!.view.balls
  for (const room of [local!, remote!]) room.leave(1)
  for (let tick = 0; tick < 200; tick++) {
    remote!.state = decodeBody(encodeBody(remote!.state, "msgpack")) as never
    for (const room of [local!, remote!]) {
      if (tick % 20 === 0) room.input(2, 1)
      room.tick()
    }
  }
  const [here, there] = [local!.state, remote!.state]
  assert.deepEqual(there.balls, here.balls)
  assert.equal(Buffer.compare(there.world, here.world), 0)
  assert.notDeepEqual(local!.view.balls[2], start[2])
  for (const { x, y } of Object.values(here.balls)) assert.isBelow(Math.max(Math.abs(x), Math.abs(y)), 5)
})

it("the game continues when its host crashes, and the restarted node catches up", () => {
  const { fired, violation } = Simulation.run({
    ...Simulation.defaults,
    seed: 1n,
    nodes: 3,
    durationMs: 4_000,
    game: Balls,
    checkRules: true,
    script: { faults: [at(2_000, crash(C, 500))] }
  })
  assert.isNull(violation)
  assert.equal(fired.get("crash"), 1)
})
