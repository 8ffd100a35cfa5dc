/** Runs one simulation for each message from simulate.js, which bundles this file with the sources of a commit. */
import { games } from "../src/games/index.ts"
import { ShardedSimulation, Simulation } from "../src/simulation/index.ts"

/** @param {import("./simulateSetups.js").Run} run */
const simulate = ({ seed, setup }) => {
  if (setup === "runners") return ShardedSimulation.run(seed, 40_000)
  const game = /** @type {NonNullable<typeof games[string]>} */ (games[setup.game ?? "gather"])
  const room = setup.room ? { ...game.match?.defaults, ...setup.room } : null
  const settings = { ...Simulation.defaults, durationMs: 20_000, ...setup, seed: BigInt(seed), game, room }
  const { simulatedMs, violation } = Simulation.run(settings)
  return { simulatedMs, finding: violation?.message ?? null }
}

process.on("message", (/** @type {import("./simulateSetups.js").Run} */ run) => {
  const { finding, simulatedMs } = simulate(run)
  process.send?.({ finding, simulatedMs })
})
