/** The clusters that `npm run soak` simulates, as options of `hostless simulate`. */

/** Every combination of one entry from each list. */
const product = (...lists: ReadonlyArray<ReadonlyArray<string>>): ReadonlyArray<string> =>
  lists.reduce((all, list) => all.flatMap((a) => list.map((b) => `${a} ${b}`.trim())))

const nodes = (...counts: ReadonlyArray<number>): ReadonlyArray<string> => counts.map((count) => `--nodes ${count}`)
const modes = ["--mode safety", "--mode liveness"]
const quorums = ["", "--quorum"]
const pongOfFour = "--game pong --set seats=4 --set points=2 --set absence=bot"

export const simulations: ReadonlyArray<string> = [
  ...product(nodes(2, 3, 5, 9), modes, quorums, ["", "--no-preempt"]),
  ...product(nodes(3, 5), modes, ["--election raft", "--game raftian", "--game pong"]),
  ...product(nodes(3), modes, ["--internet --no-preempt", "--private"]),
  ...product(["--nodes 3 --shape cluster --players 4"], modes, quorums, ["", pongOfFour])
]
