/** Every kind of cluster is upgraded one machine at a time, while one is paused. */
import { assert, it } from "vitest"
import * as Simulation from "../../../src/tools/simulation/Simulation.ts"
import { tallyAt } from "../../layers/node/mesh/tally.ts"
import { A, at, pause } from "./mutants/scenario.ts"
import { settings } from "./settings.ts"
import { setups, tallies } from "./upgraded.ts"

for (const [name, setup] of Object.entries(setups)) {
  it(`with ${name}, the match continues in the new version`, () => {
    const restarts = Array.from({ length: 3 + (setup.players ?? 0) }, (_, slot) => ({
      atMs: 1_500 + 500 * slot,
      isKilled: slot % 2 === 1
    }))
    const script = { faults: [at(1_800, pause(A, 600))], disks: "100ms", restarts } as const
    const { hasMigrated, violation } = Simulation.run(settings({ ...setup, durationMs: 4_000, script }))
    assert.isNull(violation, violation?.message)
    assert.isTrue(hasMigrated)
  })
}

it("a client that starts with the old version beside upgraded servers waits for its own upgrade", () => {
  const restarts = [1_000, 1_500, 2_000, 7_000].map((atMs) => ({ atMs, isKilled: false }))
  const script = { faults: [], disks: "ack", startsMs: [0, 0, 0, 5_000], restarts } as const
  const { hasMigrated, violation } = Simulation.run(settings({ ...setups["thin clients"], players: 1, script }))
  assert.isNull(violation, violation?.message)
  assert.isTrue(hasMigrated)
})

it.each(["tick", "committed"] as const)("a migration that fails is reported with its field (%s)", (ordering) => {
  const upgrade = tallyAt(2, (state) => ({ ...state, upgrades: "one" }), { ordering })
  const { violation } = Simulation.run(settings({ ...tallies(ordering), upgrade, kinds: [], durationMs: 5_000 }))
  assert.equal(violation?.promise, "upgrade")
  assert.match(violation!.detail, /Room "main" cannot be migrated .* upgrades: /)
})

it("an upgrade without a migration is refused", () => {
  const { game } = tallies("tick")
  assert.throws(
    () => Simulation.run(settings({ game, upgrade: tallyAt(3, undefined, { migrations: {} }) })),
    /no migration from version 1/
  )
})
