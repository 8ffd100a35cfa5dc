/** Faults that leave every node alive: packet loss, stalls and a follower's flapping link. Every takeover is false. */
import { Duration, Effect, Random } from "effect"
import * as Figures from "../../src/programs/cli/Figures.ts"
import * as Audit from "../../src/programs/measure/bench/Audit.ts"
import * as Faults from "../../src/programs/measure/bench/lan/Faults.ts"
import * as Lineage from "../../src/programs/measure/bench/Lineage.ts"
import { BenchError } from "../../src/programs/measure/bench/NodeProcess.ts"
import type { Status } from "../../src/protocol/Status.ts"
import * as Finding from "./Finding.ts"
import { hostOf, type LanCluster, others, untilOneHost } from "./LanCluster.ts"
import * as Undone from "./Undone.ts"

/** How long a node is suspended. `stallEveryMs` is the range of time until the next one. */
const stallMs = 100
const stallEveryMs = [200, 800] as const
/** The range of time for which a flapping link is down. `firmMs` is the range for which it is up. */
const looseMs = [30, 1_000] as const
const firmMs = [100, 2_000] as const

/** The highest loss rate that is considered normal. Above it, takeovers are counted but are not violations. */
const everydayShare = 0.05

const between = (span: readonly [min: number, max: number]) =>
  Effect.flatMap(Random.nextIntBetween(...span), (ms) => Effect.sleep(Duration.millis(ms)))

/** Repeatedly suspends a random node for a moment, and always resumes it. */
const stalling = (cluster: LanCluster) =>
  Effect.forever(Effect.gen(function*() {
    yield* between(stallEveryMs)
    const nodes = cluster.nodes()
    const { child } = nodes[yield* Random.nextIntBetween(0, nodes.length)]!
    yield* Effect.acquireUseRelease(
      Effect.sync(() => child.kill("SIGSTOP")),
      () => Effect.sleep(Duration.millis(stallMs)),
      () => Effect.sync(() => child.kill("SIGCONT"))
    )
  }))

/** Takes a link down once, and always restores it. */
const comeLoose = (cluster: LanCluster, place: number) =>
  Effect.zipRight(
    between(firmMs),
    Effect.acquireUseRelease(
      cluster.network.unplug(place),
      () => between(looseMs),
      () => Effect.ignore(cluster.network.plug(place))
    )
  )

/** Waits for `seconds`. Fails if a node exits. */
const watching = Effect.fnUntraced(function*(cluster: LanCluster, seconds: number, what: string) {
  for (let i = 0; i < seconds; i++) {
    yield* Effect.sleep(Duration.seconds(1))
    const ended = cluster.nodes().find((node) => node.exited())
    if (ended !== undefined) return yield* new BenchError({ detail: `Node ${ended.index + 1} exited unexpectedly.` })
    Figures.progress(i + 1, seconds, `seconds: ${what}`)
  }
})

/** The epochs that started between the two readings, on any of these nodes. */
export const newReigns = (
  before: ReadonlyArray<Status>,
  after: ReadonlyArray<Status>,
  places: ReadonlyArray<number>
) => {
  const reigns = new Map<string, Status["reigns"][number]>()
  for (const place of places) {
    for (const reign of after[place]!.reigns) {
      if (reign.epoch > before[place]!.epoch!) reigns.set(`${reign.epoch} ${reign.host}`, reign)
    }
  }
  return Array.from(reigns.values()).sort((a, b) => a.epoch - b.epoch)
}

const describe = (reigns: ReturnType<typeof newReigns>): ReadonlyArray<string> =>
  reigns.map(({ cause, epoch, host }) => `epoch ${epoch}, host ${host}, cause: ${cause}`)

/** Applies network faults, and optionally stalls. Every new epoch is a false takeover. */
export const run = Effect.fnUntraced(function*(
  cluster: LanCluster,
  name: string,
  { faults, seconds, stalls }: { readonly faults: Faults.Faults; readonly seconds: number; readonly stalls: boolean }
) {
  const { lossShare } = faults
  const tally = Audit.tally()
  const before = yield* cluster.settle
  const undone = Undone.mark(cluster, before)
  yield* cluster.network.apply(faults)
  const watch = watching(cluster, seconds, name)
  yield* stalls ? Effect.raceFirst(watch, stalling(cluster)) : watch
  yield* cluster.network.apply(Faults.none)
  const after = yield* cluster.settle
  const places = after.map((_, place) => place)
  const reigns = newReigns(before, after, places)
  for (const place of places) tally.broken.push(...Lineage.regressions(before[place]!, after[place]!))
  yield* Audit.living(tally, cluster)
  if (lossShare <= everydayShare) {
    Undone.count(tally, cluster, undone, after, [])
    if (reigns.length > 0) tally.broken.push(`${reigns.length} false takeovers`)
  } else Undone.count(tally, cluster, undone, after, places)
  return Finding.make(name, 1, tally, {
    counts: { seconds, falseTakeovers: reigns.length },
    goals: () => lossShare <= everydayShare ? [Finding.goal("false takeovers", reigns.length, 0)] : [],
    notes: describe(reigns)
  })
})

/** Flaps a follower's link. The other nodes must keep their host. */
export const flap = Effect.fnUntraced(function*(cluster: LanCluster, rounds: number) {
  const tally = Audit.tally()
  const before = yield* cluster.settle
  const undone = Undone.mark(cluster, before)
  const host = hostOf(before)
  const followers = others(cluster, [host])
  const loose = followers[yield* Random.nextIntBetween(0, followers.length)]!
  const rest = others(cluster, [loose])
  for (let round = 0; round < rounds; round++) {
    yield* comeLoose(cluster, loose)
    Figures.progress(round + 1, rounds, "flapping: link failures")
  }
  const { ms } = yield* untilOneHost(cluster, before.map((_, place) => place), "all nodes to follow one host again")
  const after = yield* cluster.settle
  const reigns = newReigns(before, after, rest)
  const taken = reigns.filter((reign) => reign.host !== before[host]!.peerId)
  for (const place of rest) tally.broken.push(...Lineage.regressions(before[place]!, after[place]!))
  if (taken.length > 0) tally.broken.push(`${taken.length} false takeovers`)
  yield* Audit.living(tally, cluster)
  Undone.count(tally, cluster, undone, after, [loose])
  return Finding.make("flapping", rounds, tally, {
    distributions: { healingMs: [ms] },
    counts: { falseTakeovers: taken.length, reigns: reigns.length },
    goals: () => [Finding.goal("false takeovers", taken.length, 0)],
    notes: describe(taken)
  })
})
