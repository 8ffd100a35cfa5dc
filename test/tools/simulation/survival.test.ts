/** Each fault excuses only the play that it can reach. */
import { assert, it } from "vitest"
import type { RoomState } from "../../../src/core/room/Room.ts"
import { Memory } from "../../../src/tools/simulation/oracles/Memory.ts"
import { SurvivalOracle } from "../../../src/tools/simulation/oracles/Survival.ts"
import { Syncs } from "../../../src/tools/simulation/oracles/Syncs.ts"
import { reignOf } from "../../core/logs.ts"
import { knownOf, standingIn, stateAfter, ticks, worldOf } from "./staged.ts"

const [first, second] = [reignOf(1, 1), reignOf(2, 2)]

/** Two members show 20 ticks, 20 ms apart. After these faults of their disks, the next host lacks some. */
const findings = (faults: ReadonlyArray<object>, lacking: number, last: object = {}) => {
  const all = [1, 2].map((n) => knownOf(n, {}, { disk: { sync: "100ms" }, game: { version: 1 }, room: null } as never))
  const { at, broken, world } = worldOf(all, {
    reignsOf: () => [first, second].map((reign) => standingIn("host", reign).reign!)
  })
  const syncs = new Syncs()
  const memory = new Memory(world.known, syncs, world)
  const oracle = new SurvivalOracle({ ...world, memory })
  memory.stood(standingIn("host", first))
  for (let count = 1; count <= 20; count++) {
    at.ms += 20
    for (const { node } of all) syncs.look(node, at.ms)
    oracle.shown(all[0]!, { ...stateAfter(...ticks(count)), ...count === 20 && last } as RoomState)
  }
  faults.forEach((fault, n) => Object.assign(Object.assign(all[n]!.node, { isUp: false }).disk!, fault))
  memory.look()
  oracle.shown(all[1]!, stateAfter(...ticks(20 - lacking), { _tag: "reigned", reign: second, cause: "start" }))
  return broken
}

it("a power cut may cost the last ticks, but no earlier ones, no action and no effect", () => {
  const cut = [{ lostUnsynced: true }]
  assert.isEmpty(findings(cut, 5))
  assert.deepEqual(findings(cut, 7), ["kept"])
  assert.deepEqual(findings(cut, 1, { receipts: { kept: [{ seq: 21 }] } }), ["kept"])
  assert.deepEqual(findings(cut, 1, { outbox: { count: 1 } }), ["kept"])
})

it("damaged disks may cost nothing unless they are a majority", () => {
  assert.deepEqual(findings([{ isDamaged: true }], 1), ["kept"])
  assert.isEmpty(findings([{ isDamaged: true }, { isDamaged: true }], 20))
})
