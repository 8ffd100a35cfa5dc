/** The clusters that simulate.js runs, and the command line that reproduces each run. */

/**
 * @typedef {Partial<Omit<import("../src/simulation/Simulation.ts").Settings, "game">> & { game?: string }} Setup
 * @typedef {{ setup: Setup | "runners", seed: number }} Run
 */

/** Every combination of one entry from each list. @param {ReadonlyArray<ReadonlyArray<Setup>>} lists */
const product = (...lists) => lists.reduce((all, list) => all.flatMap((a) => list.map((b) => ({ ...a, ...b }))))

/** @param {ReadonlyArray<number>} counts */
const nodes = (...counts) => counts.map((count) => ({ nodes: count }))
/** @type {ReadonlyArray<Setup>} */
const modes = [{ mode: "safety" }, { mode: "liveness" }]
const quorums = [{}, { quorum: true }]
const pongOfFour = { game: "pong", room: { seats: 4, points: 2, absence: "bot" } }

const setups = [
  ...product(nodes(2, 3, 5, 9), modes, quorums, [{}, { preempt: false }]),
  ...product(nodes(3, 5), [{ election: "raft" }, { game: "raftian" }], modes),
  ...product([{ nodes: 3, internet: true, preempt: false }], modes),
  ...product([{ nodes: 3, players: 4, transport: "udp" }], modes, quorums, [{}, pongOfFour])
]

/** Steps through the list so that a short job still samples all of it. It must share no factor with the list's length. */
const stride = 11

/**
 * The Nth run of a job. Of every five runs, one is a runner cluster and one is Pong with five nodes.
 * @param {number} firstSeed
 * @param {number} n
 * @returns {Run}
 */
export const runOf = (firstSeed, n) => {
  const seed = firstSeed + n
  if (n % 5 === 0) return { seed, setup: "runners" }
  if (n % 5 === 1) return { seed, setup: { nodes: 5, game: "pong", mode: "liveness" } }
  return { seed, setup: /** @type {Setup} */ (setups[seed % setups.length * stride % setups.length]) }
}

/** @param {Run} run */
export const commandOf = ({ seed, setup }) =>
  setup === "runners" ? `npm run bench -- shards --seed ${seed} --seeds 1 --seconds 40 --trace` : [
    `hostless simulate --duration 20s --seed ${seed} --nodes ${setup.nodes} --mode ${setup.mode}`,
    setup.players && `--shape cluster --players ${setup.players}`,
    setup.game && `--game ${setup.game}`,
    ...Object.entries(setup.room ?? {}).map(([name, value]) => `--set ${name}=${value}`),
    setup.election && `--election ${setup.election}`,
    setup.quorum && "--quorum",
    setup.internet && "--internet",
    setup.preempt === false && "--no-preempt"
  ].filter(Boolean).join(" ")
