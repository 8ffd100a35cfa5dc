/** Clusters whose nodes are far apart, and what their players notice. */
import { Context, Effect } from "effect"
import { FailureDetector } from "../../../../src/services/network/FailureDetector.ts"
import * as Paths from "../../../../src/tools/simulation/Paths.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { advance, type Cluster, idOf, makeCluster, type TestNode } from "../../node/mesh/cluster.ts"

/** Five players with round trips of 40 to 200 ms, 20 ms of jitter and 2 % loss. */
export const fiveHomes: Paths.Paths = { upMs: [10, 10, 30, 50, 50], jitterMs: 20, loss: 0.02 }

/** Paths with the same round trip between any two of the nodes. */
export const evenly = (nodes: number, roundTripMs: number): Paths.Paths => ({
  upMs: Array.from({ length: nodes }, () => roundTripMs / 4)
})

/** Node `n` lives in slot `n - 1`. A node beyond the last slot shares one with an earlier node. */
export const overInternet = (paths: Paths.Paths, options: Parameters<typeof makeCluster>[0] = {}) =>
  Effect.gen(function*() {
    const cluster = yield* makeCluster({ latencyMs: 0, backsOff: true, ...options })
    const { network } = cluster.lan
    const slotOf = (peerId: string): number => (parseInt(peerId[0]!, 16) - 1) % paths.upMs.length
    network.pathOf = (from, to) => Paths.conditionsOf(paths, slotOf(from), slotOf(to), network.conditions)
    for (const [one, other] of paths.relayed ?? []) yield* cluster.lan.cut(idOf(one + 1), idOf(other + 1))
    return cluster
  })

/** Records from now on each time that a node suspects a peer, or loses or replaces a link. */
export const alarmsOf = (cluster: Cluster, nodes: ReadonlyArray<TestNode> = cluster.live()) =>
  Effect.gen(function*() {
    const alarms: Array<string> = []
    for (const node of nodes) {
      yield* Context.get(node.context, FailureDetector).watch((change) =>
        Effect.sync(() => {
          if (change._tag !== "suspected" && change._tag !== "down") return
          alarms.push(`${node.n}: ${change.peerId[0]} ${change._tag}`)
        })
      )
    }
    return alarms
  })

export const hostOf = (cluster: Cluster): TestNode =>
  cluster.live().find(({ standings }) => standings.at(-1)?.role === "host")!

/** Ends the host, and returns the milliseconds until every other node has shown a view from a later epoch. */
export const failoverMs = (cluster: Cluster, end: (host: TestNode) => Effect.Effect<unknown>) =>
  Effect.gen(function*() {
    const time = yield* VirtualTime.clock
    const host = hostOf(cluster)
    const { epoch } = host.standings.at(-1)!.reign!
    const others = cluster.live().filter((node) => node !== host)
    const beganAtMs = time.elapsedMs
    yield* Effect.forkScoped(end(host))
    while (others.some(({ views }) => views.at(-1)!.epoch <= epoch)) yield* advance(1)
    return time.elapsedMs - beganAtMs
  })

/** Kills a node as a power cut does: no peer is notified. */
export const unplug = (cluster: Cluster) => (node: TestNode) =>
  Effect.zipRight(cluster.lan.detach(node.peerId), cluster.kill(node))
