/**
 * The network configuration changes: a VPN takes the default route, an address changes during play, or the cable is
 * connected after start-up. Measures how long the affected node takes to join, and checks that the others are
 * undisturbed.
 */
import { Duration, Effect } from "effect"
import * as Figures from "../../src/programs/cli/Figures.ts"
import * as Audit from "../../src/programs/measure/bench/Audit.ts"
import * as Lineage from "../../src/programs/measure/bench/Lineage.ts"
import type { Status } from "../../src/protocol/Status.ts"
import * as Finding from "./Finding.ts"
import { hostOf, type LanCluster, others, untilOneHost } from "./LanCluster.ts"
import * as Undone from "./Undone.ts"
import { newReigns } from "./Watch.ts"

export type Kind = "vpn" | "readdress" | "late-cable"

/** The goal for being discovered and playing, in milliseconds. */
const playedMsMax = 3_000
/** How long a node has no network after it starts. */
const lateMs = 5_000
/** How many times the address changes, with `betweenMs` before each change. */
const addressChanges = 2
const betweenMs = 2_000

/** Only `readdress` may hit the host: the other scenarios restart the node, which would cause a failover. */
const victimOf = (cluster: LanCluster, kind: Kind, host: number, round: number): number =>
  kind === "readdress" && round % 2 === 1 ? host : others(cluster, [host])[round % (cluster.nodes().length - 1)]!

/** Waits until all nodes play together, and returns the elapsed milliseconds. */
const played = (cluster: LanCluster) =>
  Effect.map(untilOneHost(cluster, cluster.nodes().map((_, i) => i), "all nodes to follow one host"), ({ ms }) => ms)

/** Applies the scenario and returns the recovery time of each change, in milliseconds. */
const change = Effect.fnUntraced(function*(cluster: LanCluster, kind: Kind, place: number) {
  const { network } = cluster
  const replace = Effect.suspend(() => cluster.replace(cluster.nodes()[place]!))
  switch (kind) {
    case "vpn":
      yield* Effect.zipRight(network.tunnel(place), replace)
      return [yield* played(cluster)]
    case "late-cable":
      yield* Effect.zipRight(network.withdraw(place), replace)
      yield* Effect.sleep(Duration.millis(lateMs))
      yield* network.readdress(place)
      return [yield* played(cluster)]
    case "readdress":
      return yield* Effect.forEach(
        Array.from({ length: addressChanges }),
        () =>
          Effect.zipRight(
            Effect.zipRight(Effect.sleep(Duration.millis(betweenMs)), network.readdress(place)),
            played(cluster)
          )
      )
  }
})

/** The epochs in which a different node became the host without a handover. */
const takeovers = (before: ReadonlyArray<Status>, after: ReadonlyArray<Status>, untouched: ReadonlyArray<number>) => {
  const { peerId } = before[hostOf(before)]!
  return newReigns(before, after, untouched).filter(({ cause, host }) => cause !== "handover" && host !== peerId)
}

export const run = Effect.fnUntraced(function*(cluster: LanCluster, kind: Kind, rounds: number) {
  const tally = Audit.tally()
  const playedMs: Array<number> = []
  let falseTakeovers = 0
  for (let round = 0; round < rounds; round++) {
    const before = yield* cluster.settle
    const place = victimOf(cluster, kind, hostOf(before), round)
    const untouched = others(cluster, [place])
    const undone = Undone.mark(cluster, before)
    playedMs.push(...yield* change(cluster, kind, place))
    const after = yield* cluster.settle
    const taken = takeovers(before, after, untouched)
    falseTakeovers += taken.length
    for (const { cause, epoch } of taken) {
      tally.broken.push(`round ${round + 1}: epoch ${epoch} started, cause: ${cause}`)
    }
    for (const one of untouched) tally.broken.push(...Lineage.regressions(before[one]!, after[one]!))
    yield* Audit.living(tally, cluster)
    Undone.count(tally, cluster, undone, after, [place])
    if (kind === "vpn") yield* cluster.network.closeTunnel(place)
    Figures.progress(round + 1, rounds, `${kind}: joined after ${Figures.distribution(playedMs).p50} ms`)
  }
  return Finding.make(kind, rounds, tally, {
    distributions: { playedMs },
    counts: { falseTakeovers },
    goals: (found) => [
      Finding.goal("longest time to join (ms)", found["playedMs"]!.max, playedMsMax),
      Finding.goal("false takeovers", falseTakeovers, 0)
    ]
  })
})
