/** Partially connected network topologies, with any order of ids. */
import { Effect } from "effect"
import { assert } from "vitest"
import { settledOn, unbroken } from "./checks.ts"
import { advance, agreedHost, type Cluster, lostOf, makeCluster, statusOf } from "./cluster.ts"

export type Shape = "bridge" | "chain" | "star"

/** Which of the five positions, 0 to 4, can reach each other. */
export const shapes: Readonly<Record<Shape, ReadonlyArray<readonly [number, number]>>> = {
  /** Two sides joined only by the middle node. */
  bridge: [[0, 1], [0, 2], [1, 2], [2, 3], [2, 4], [3, 4]],
  /** Each node reaches at most two neighbours. */
  chain: [[0, 1], [1, 2], [2, 3], [3, 4]],
  /** All traffic passes through the middle node. */
  star: [[0, 2], [1, 2], [2, 3], [2, 4]]
}

/** All permutations of the ids 1 to 5, listed by position. */
export const orders: ReadonlyArray<ReadonlyArray<number>> = (() => {
  const all = (ids: ReadonlyArray<number>): ReadonlyArray<ReadonlyArray<number>> =>
    ids.length === 0 ? [[]] : ids.flatMap((id) => all(ids.filter((other) => other !== id)).map((rest) => [id, ...rest]))
  return all([1, 2, 3, 4, 5])
})()

/** Cuts every link that is not in the topology, in both directions. */
const cutTo = (cluster: Cluster, shape: Shape, order: ReadonlyArray<number>) =>
  Effect.forEach(
    order,
    (one, i) =>
      Effect.forEach(order.slice(i + 1), (other, j) =>
        shapes[shape].some(([a, b]) => a === i && b === i + 1 + j)
          ? Effect.void
          : cluster.split([one], [other]))
  )

/** The longest that a node with a route to the host may go without a tick, in milliseconds. */
const tickWithinMs = 2_000
const checkEveryMs = 100

/** Watches for the given time, and asserts that every node keeps applying ticks within the limit. */
export const ticking = (cluster: Cluster, forMs: number) =>
  Effect.gen(function*() {
    const since = new Map<number, readonly [clock: number, forMs: number]>()
    for (let passedMs = 0; passedMs < forMs; passedMs += checkEveryMs) {
      yield* advance(checkEveryMs)
      for (const node of cluster.live()) {
        const { clock } = yield* statusOf(node)
        const [before, standsMs] = since.get(node.n) ?? [0, 0]
        const now = clock > before ? 0 : standsMs + checkEveryMs
        assert.isBelow(now, tickWithinMs, `node ${node.n} has had no tick, ${passedMs} ms after the cut`)
        since.set(node.n, [clock, now])
      }
    }
  })

type ClusterOptions = Parameters<typeof makeCluster>[0]

const settled = (cluster: Cluster) =>
  Effect.gen(function*() {
    const host = yield* agreedHost(cluster.live())
    assert.isNotNull(host, "they agree on a host")
    yield* settledOn(cluster, cluster.live().find(({ peerId }) => peerId === host)!.n)
    yield* unbroken(cluster.live())
  })

/** The nodes start in this topology. */
export const startsOn = (shape: Shape, order: ReadonlyArray<number>, options: ClusterOptions = {}) =>
  Effect.gen(function*() {
    const cluster = yield* makeCluster(options)
    yield* cutTo(cluster, shape, order)
    for (const n of order) yield* cluster.start(n)
    yield* ticking(cluster, 2_500)
    for (const node of cluster.live()) yield* cluster.addBot(node)
    yield* ticking(cluster, 1_000)
    yield* settled(cluster)
  })

/** The network changes to this topology during play, and heals afterwards. */
export const cutDuringPlay = (shape: Shape, order: ReadonlyArray<number>, options: ClusterOptions = {}) =>
  Effect.gen(function*() {
    const cluster = yield* makeCluster(options)
    // Start the highest first, so that there is no preemption.
    for (const n of [5, 4, 3, 2, 1]) yield* cluster.start(n, { bots: 1 })
    yield* advance(1_500)
    yield* cutTo(cluster, shape, order)
    yield* ticking(cluster, 2_500)
    yield* settled(cluster)
    yield* cluster.rejoin(order, order)
    yield* ticking(cluster, 2_500)
    yield* settled(cluster)
  })

/** The bridge changes while nodes are still relayed through the first one. */
export const oneAfterAnother = (
  first: ReadonlyArray<number>,
  second: ReadonlyArray<number>,
  wholeForMs: number,
  options: ClusterOptions = {}
) =>
  Effect.gen(function*() {
    const cluster = yield* makeCluster(options)
    for (const n of [5, 4, 3, 2, 1]) yield* cluster.start(n, { bots: 1 })
    yield* advance(1_500)
    yield* cutTo(cluster, "bridge", first)
    yield* ticking(cluster, 1_500)
    yield* cluster.rejoin(first, first)
    yield* advance(wholeForMs)
    yield* cutTo(cluster, "bridge", second)
    yield* ticking(cluster, 2_500)
    yield* settled(cluster)
    for (const node of cluster.live()) assert.deepStrictEqual(lostOf(node), [], `node ${node.n} was told of a loss`)
  })
