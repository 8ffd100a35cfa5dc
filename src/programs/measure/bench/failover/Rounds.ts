/** Makes the host of a mesh fail again and again, and measures each failover on every follower. */
import { Duration, Effect, Random } from "effect"
import type { Status } from "../../../../protocol/Status.ts"
import * as Figures from "../../../cli/Figures.ts"
import * as Against from "../Against.ts"
import * as Audit from "../Audit.ts"
import * as BenchCluster from "../BenchCluster.ts"
import * as Lineage from "../Lineage.ts"
import * as NodeProcess from "../NodeProcess.ts"
import * as Spares from "../Spares.ts"
import type { Linked } from "../Transport.ts"
import * as Timeline from "./Timeline.ts"

const signals = { kill: "SIGKILL", silent: "SIGSTOP", handover: "SIGTERM" } as const

/** Answering queries would delay a failover, so the nodes are left alone for this long before and after the signal. */
const quietMs = { before: 300, kill: 200, silent: 500, handover: 200 }
/** A host that returns sooner counts as a false alarm, and the other nodes then lengthen their timeout. */
const outageMs = 1_000
/** Nodes that warm up together on few cores may suspect each other, and have doubled timeouts until about then. */
const timeoutsSettledMs = 15_000
/** With spares or another build, each cluster serves for at most this many failures. */
const killsPerTurn = 25

export interface Options {
  readonly nodes: number
  readonly kills: number
  readonly mode: keyof typeof signals
  readonly journal?: boolean
  /** The file of the user's own game. */
  readonly file?: string | undefined
  readonly noSpares?: boolean
}

/** One failover as one follower saw it. */
export interface Sample {
  /** The failure's number, from 1. */
  readonly kill: number
  readonly ms: number
  readonly timeline: Timeline.Timeline | null
}

/** What was measured on one cluster. */
export interface Turn {
  readonly samples: Array<Sample>
  /** The cause of each host change, once per survivor. */
  readonly causes: Array<string>
  readonly preemptionsMs: Array<number>
  readonly tally: Audit.Tally
  badExits: number
  tickRate: number
}

export interface Measured {
  readonly name: string
  readonly turns: ReadonlyArray<Turn>
}

const round = Effect.fnUntraced(
  function*(cluster: BenchCluster.BenchCluster, mode: Options["mode"], kill: number, turn: Turn) {
    const before = yield* cluster.settle
    const host = before.find(({ role }) => role === "host")!
    const victim = cluster.nodes()[before.indexOf(host)]!
    const survivors = cluster.nodes().filter((node) => node !== victim)
    yield* Effect.sleep(Duration.millis(quietMs.before + (yield* Random.nextIntBetween(0, 100))))
    const failedAtMs = performance.timeOrigin + performance.now()
    victim.child.kill(signals[mode])

    yield* Effect.sleep(Duration.millis(quietMs[mode]))
    const after = yield* NodeProcess.until(
      Effect.map(NodeProcess.statuses(survivors), (all) => Lineage.takenOver(all, host.epoch ?? 0)),
      "another host"
    )
    // A node waits half a second for the trace of a suspended peer, so that peer is resumed first.
    if (mode === "silent") yield* Effect.delay(Effect.sync(() => victim.child.kill("SIGCONT")), outageMs)
    const records = yield* NodeProcess.trace(survivors[0]!, "newest")
    for (const status of after) {
      const { cause, host: newHost, interregnumMs: ms } = status.reigns.find(({ epoch }) => epoch === status.epoch)!
      turn.causes.push(cause)
      turn.tally.broken.push(...Lineage.regressions(before.find(({ peerId }) => peerId === status.peerId)!, status))
      if (newHost === status.peerId || ms === null) continue
      const failover = { failedAtMs, oldHost: host.peerId, newHost, follower: status.peerId, failoverMs: ms }
      turn.samples.push({ kill, ms, timeline: Timeline.of(records, failover) })
    }
    if (mode === "silent") return null
    yield* NodeProcess.ended(victim, "the old host to exit")
    if (mode === "handover" && victim.child.exitCode !== 0) turn.badExits++
    Audit.gone(turn.tally, host.name, victim.botLog, after[0]!)
    return victim
  }
)

/** Whether every node has a direct link to every other, and a bot that plays. */
const isSettled = (all: ReadonlyArray<Status>): boolean =>
  all.every(({ peers, players }) =>
    peers.every(({ via }) => via === null)
    && all.every(({ peerId }) => players.some(({ away, node }) => node === peerId && !away))
  )

/** Starts a cluster, and makes its host fail once for each number in `kills`. */
const inOneCluster = Effect.fnUntraced(function*(
  { file, journal, mode, nodes }: Options,
  given: BenchCluster.ClusterOptions & { readonly isBrisk: boolean },
  kills: ReadonlyArray<number>,
  measured: (turn: Turn) => void
) {
  let starts = 0
  const cluster = yield* BenchCluster.make(nodes, {
    ...given,
    ...(mode === "silent" && { startedMs: timeoutsSettledMs }),
    more: (_, directory) => [
      ...(journal === true ? ["--data-dir", `${directory}/data-${starts++}`] : []),
      // A spare gives up its own game when it joins, and would warn about that.
      ...(given.isBrisk ? ["--no-preempt", "--log-level", "error"] : [])
    ],
    ...(given.isBrisk && { anyHost: true, spares: mode === "silent" ? 0 : kills.length - 1 }),
    // Another game may have too few seats for all the bots, or a match that they must wait for.
    ...(file === undefined ? { isSettled } : { game: file, isSettled: () => true })
  })
  const turn: Turn = { samples: [], causes: [], preemptionsMs: [], tally: Audit.tally(), badExits: 0, tickRate: 0 }
  for (const kill of kills) {
    const victim = yield* round(cluster, mode, kill, turn)
    if (victim !== null) yield* kill === kills.at(-1) ? cluster.remove(victim) : cluster.replace(victim)
    measured(turn)
  }
  for (const { reigns, tickRate } of yield* cluster.settle) {
    turn.tickRate = tickRate
    for (const { cause, interregnumMs } of mode === "handover" ? [] : reigns) {
      if (cause === "handover" && interregnumMs !== null) turn.preemptionsMs.push(interregnumMs)
    }
  }
  yield* Audit.living(turn.tally, cluster)
  return turn
}, Effect.scoped)

/** Measures `kills` failures of each build. */
export const run = (options: Options, { env, name }: Linked, builds: ReadonlyArray<Against.Build>) => {
  const { kills } = options
  // Only nodes that find each other by datagrams can be held back as spares.
  const isBrisk = options.noSpares !== true && Spares.arePossible && (name === "tcp" || name === "udp")
  const turnsMin = builds.length > 1 ? Math.min(2, kills) : 1
  const turns = isBrisk || builds.length > 1 ? Math.max(turnsMin, Math.ceil(kills / killsPerTurn)) : 1
  const killsOf = (turn: number): ReadonlyArray<number> => {
    const from = Math.floor(turn * kills / turns)
    const to = Math.floor((turn + 1) * kills / turns)
    return Array.from({ length: to - from }, (_, i) => from + i + 1)
  }
  let done = 0
  return Effect.map(
    Against.interleave(
      builds,
      turns,
      (build, turn) =>
        inOneCluster(options, { env, program: build.program, isBrisk }, killsOf(turn), ({ samples }) => {
          const { p50 } = Figures.distribution(samples.map(({ ms }) => ms))
          Figures.progress(++done, kills * builds.length, `${build.name}: failover time p50 ${p50} ms`)
        })
    ),
    (all) => all.map((each, i): Measured => ({ name: builds[i]!.name, turns: each }))
  )
}
