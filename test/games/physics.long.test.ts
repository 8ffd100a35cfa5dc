/** The Rapier recipe of docs/rules.md. */
import { assert, beforeAll, it } from "vitest"
import { Balls } from "../../docs/fragments/physics.ts"
import { prepare } from "../../src/games/index.ts"
import { decodeBody, encodeBody } from "../../src/protocol/Frame.ts"
import type { SeatId } from "../../src/protocol/Ids.ts"
import * as Simulation from "../../src/simulation/Simulation.ts"
import { at, C, crash } from "../simulation/mutants/scenario.ts"

beforeAll(() => prepare(Balls))

it("a state that was sent to another node continues with the same bits", () => {
  const seats = [1, 2, 3] as Array<SeatId>
  const profile = { name: "Ada", color: "#336699" }
  let here = Balls.leave(seats.reduce((state, seat) => Balls.join(state, seat, profile), Balls.initial(1)), seats[0]!)
  const [start, inputs] = [Balls.view(here), [{ seat: seats[1]!, input: 1 as const }]]
  let there = here
  for (let tick = 0; tick < 200; tick++) {
    here = Balls.step(here, tick % 20 === 0 ? inputs : [])
    there = Balls.step(decodeBody(encodeBody(there, "msgpack")) as typeof there, tick % 20 === 0 ? inputs : [])
  }
  assert.deepEqual(there.balls, here.balls)
  assert.equal(Buffer.compare(there.world, here.world), 0)
  assert.notDeepEqual(Balls.view(here), start)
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
