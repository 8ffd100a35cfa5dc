/** Clusters on long paths. Each scenario returns its first finding, or null. */
import { Effect, Layer, type Scope } from "effect"
import * as HostPlacement from "../../../../src/layers/peer/engine/HostPlacement.ts"
import type { TabState } from "../../../../src/protocol/Heartbeat.ts"
import type { ClusterSettings } from "../../../../src/services/node/ClusterConfig.ts"
import { TabPresence } from "../../../../src/services/tab/TabPresence.ts"
import type { Paths } from "../../../../src/tools/simulation/Paths.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import type { Play } from "../../../mutation/Mutant.ts"
import { advance, type Cluster, idOf, lostOf } from "../../node/mesh/cluster.ts"
import { tallyOf } from "../../node/mesh/tally.ts"
import { alarmsOf, evenly, hostOf, overInternet, unplug } from "./homes.ts"

const game = tallyOf({ tickRate: 2 })
const far: Paths = { ...evenly(3, 300), jitterMs: 20 }

const rolesOf = (cluster: Cluster): number => cluster.live().reduce((sum, { standings }) => sum + standings.length, 0)
/** Grows when a node follows another reign, or the host leaves its role. */
const reignsOf = (cluster: Cluster): number =>
  cluster.live().reduce(
    (sum, { standings }) =>
      sum + new Set(standings.map(({ reign }) => reign?.epoch)).size +
      standings.filter(({ role }, at) => role !== "host" && standings[at - 1]?.role === "host").length,
    0
  )

/** Node 3 founds the game, and the others join it as guests. */
const join = (cluster: Cluster, n: number) => cluster.start(n, { settings: { guest: n < 3 } })
const gather = (cluster: Cluster) => Effect.forEach([3, 2, 1], (n) => join(cluster, n))

/** No node raises an alarm or changes its role once the cluster has formed. */
const steady = (
  paths: Paths,
  election: "bully" | "raft",
  forMs: number,
  { changesOf = rolesOf, disturb = (_cluster: Cluster): unknown => null } = {}
) =>
  Effect.gen(function*() {
    const cluster = yield* overInternet(paths, { election, game })
    yield* gather(cluster)
    yield* advance(12_000)
    const [alarms, changes] = [yield* alarmsOf(cluster), changesOf(cluster)]
    disturb(cluster)
    yield* advance(forMs)
    if (alarms.length > 0) return `alarm: ${alarms[0]}`
    return changesOf(cluster) > changes ? "role: a node changed its role without a fault" : null
  })

/** Node 3 hosts first. Returns the hosts that node 1 follows from then on. */
const hostsOn = (
  paths: Paths,
  settings: Partial<ClusterSettings>,
  { election = "bully", tab = null }: { readonly election?: "bully" | "raft"; readonly tab?: TabState | null } = {}
) =>
  Effect.gen(function*() {
    const cluster = yield* overInternet(paths, { election, game, settings })
    for (const n of [3, 2, 1]) {
      const node = yield* Effect.provideService(join(cluster, n), TabPresence, () => n === 1 ? tab : null)
      yield* cluster.inside(node, Layer.launch(HostPlacement.layer))
    }
    yield* advance(7_000)
    const { standings } = cluster.node(1)
    const from = standings.length - 1
    yield* advance(11_000)
    return standings.slice(from).map(({ reign }) => reign!.host[0]).filter((host, at, all) => host !== all[at - 1])
      .join("")
  })

const expectHosts = (expected: string, ...given: Parameters<typeof hostsOn>) =>
  Effect.map(hostsOn(...given), (hosts) => hosts === expected ? null : `hosts: ${hosts} instead of ${expected}`)

/** Three players over the internet, of whom node 3 hosts. */
const threePlayers = Effect.gen(function*() {
  const settings = { isInternet: true, preempt: false }
  const cluster = yield* overInternet(evenly(3, 60), { game: tallyOf({ tickRate: 10 }), settings })
  for (const n of [3, 2, 1]) yield* cluster.start(n, { bots: 1, settings: { guest: n < 3 } })
  yield* advance(3_000)
  return cluster
})

/** The node loses its network for 3 s. Nobody sees play undone, and all end up in one epoch. */
const offline = (n: number) =>
  Effect.gen(function*() {
    const cluster = yield* threePlayers
    yield* cluster.lan.detach(idOf(n))
    yield* advance(3_000)
    yield* cluster.lan.attach(idOf(n))
    yield* advance(3_000)
    const undone = cluster.live().find((node) => lostOf(node).length > 0)
    if (undone !== undefined) return `undone: node ${undone.n} lost play that it had shown`
    const epochs = new Set(cluster.live().map(({ views }) => views.at(-1)!.epoch))
    return epochs.size === 1 ? null : `epochs: ${[...epochs].join(", ")}`
  })

/** The other two nodes are unplugged `apartMs` after each other. Node `n` must then play alone within `withinMs`. */
const survives = (n: number, apartMs: number, withinMs: number) =>
  Effect.gen(function*() {
    const cluster = yield* threePlayers
    const [first, second] = cluster.live().filter((node) => node.n !== n)
    yield* unplug(cluster)(first!)
    yield* advance(apartMs)
    yield* unplug(cluster)(second!)
    yield* advance(withinMs - 200)
    const { views } = cluster.node(n)
    const { clock } = views.at(-1)!.view
    yield* advance(200)
    return views.at(-1)!.view.clock > clock ? null : `stands: no tick ${withinMs} ms after the last peer fell silent`
  })

/** Node 1 is 60 ms from both others, which are 110 ms from each other. */
const central: Paths = { upMs: [2.5, 27.5, 27.5], jitterMs: 4 }

export const scenarios = {
  "suspects nobody while links of 300 ms come up": () =>
    Effect.gen(function*() {
      const cluster = yield* overInternet(far, { game })
      yield* gather(cluster)
      const alarms = yield* alarmsOf(cluster)
      yield* advance(3_000)
      return alarms.length === 0 ? null : `alarm: ${alarms[0]}`
    }),
  "keeps its host over a lossy relay": () => steady({ ...far, loss: 0.01, relayed: [[0, 2]] }, "bully", 8_000),
  // The election timeout covers one retransmission. If that is lost too, a follower asks for votes, and is refused.
  "keeps its Raft leader on lossy paths": () =>
    steady({ ...evenly(3, 200), loss: 0.02 }, "raft", 8_000, { changesOf: reignsOf }),
  "keeps a Raft follower waiting for one retransmission": () =>
    steady(evenly(3, 200), "raft", 2_000, { disturb: ({ lan }) => lan.network.stick(idOf(3), idOf(1), 400) }),
  "hands over in one epoch through a relay": () =>
    Effect.gen(function*() {
      const cluster = yield* overInternet({ ...far, relayed: [[1, 2]] }, { game })
      yield* gather(cluster)
      yield* advance(12_000)
      const host = hostOf(cluster)
      const { epoch } = host.standings.at(-1)!.reign!
      yield* cluster.quit(host)
      yield* advance(2_000)
      const reigns = [host, ...cluster.live()].map(({ standings }) => standings.at(-1)!.reign!)
      return reigns.every((reign) => reign.epoch === epoch + 1 && reign.host === idOf(2))
        ? null
        : `epochs: ${reigns.map((reign) => reign.epoch).join(", ")} after ${epoch}`
    }),
  "learns from short stalls not to suspect a peer in a longer one": () =>
    Effect.gen(function*() {
      const cluster = yield* threePlayers
      const alarms = yield* alarmsOf(cluster)
      for (const ms of [230, 310, 420]) {
        cluster.lan.network.clog(idOf(3), idOf(1), ms)
        yield* advance(1_000)
      }
      return alarms.length === 0 ? null : `alarm: ${alarms[0]}`
    }),
  "returns to the LAN's timeout as soon as a slow start is over": () =>
    Effect.gen(function*() {
      const cluster = yield* threePlayers
      const { network } = cluster.lan
      network.clog(idOf(3), idOf(1), 250)
      yield* advance(1_000)
      network.pathOf = () => network.conditions
      yield* advance(1_000)
      const alarms = yield* alarmsOf(cluster, [cluster.node(1)])
      network.clog(idOf(3), idOf(1), 1_000)
      yield* advance(310)
      return alarms.length === 0 ? "late: a silent peer is not suspected after 310 ms" : null
    }),
  "keeps a link whose stream stalls for 4 s while heartbeats arrive": () =>
    Effect.gen(function*() {
      const cluster = yield* threePlayers
      const { standings } = cluster.node(1)
      const before = standings.length
      cluster.lan.network.stick(idOf(3), idOf(1), 4_000)
      yield* advance(5_000)
      return standings.length === before ? null : "role: a node changed its role during a stall"
    }),
  "undoes nothing when a follower is offline for 3 s": () => offline(1),
  "undoes nothing when the host is offline for 3 s": () => offline(3),
  "lets a follower play alone 5 s after both peers died": () => survives(1, 0, 6_000),
  "lets the host play alone 5 s after both peers died": () => survives(3, 0, 5_500),
  "plays alone at once if the peers died one after the other": () => survives(1, 2_000, 700),
  "moves the host to a clearly closer node": () => expectHosts("31", central, { preempt: false }),
  "moves a Raft leader to a clearly closer node": () => expectHosts("31", central, {}, { election: "raft" }),
  "keeps the host for a small gain": () => expectHosts("3", { upMs: [20, 27.5, 27.5] }, { preempt: false }),
  "keeps the host that preemption chose": () => expectHosts("3", central, { preempt: true }),
  "keeps a Node process as host rather than a closer tab": () =>
    expectHosts("3", central, { preempt: false }, { tab: "visible" })
} satisfies Record<string, () => Effect.Effect<string | null, unknown, Scope.Scope>>

export type Scenario = keyof typeof scenarios

export const play: Play<Scenario> = (scenario, variation) =>
  VirtualTime.runSync(Effect.scoped<string | null, unknown, Scope.Scope>(scenarios[scenario]()), {
    seed: variation + 1,
    timeLimit: "1 minute"
  })
