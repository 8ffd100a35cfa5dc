/**
 * The network itself changes: a VPN takes the default route, an address changes in the middle of play, a cable comes only after the
 * start. How long until the node that it happens to plays with the others, and whether these noticed anything.
 */
import { Duration, Effect } from "effect"
import type { Status } from "../../../protocol/Status.ts"
import * as Figures from "../../Figures.ts"
import * as Audit from "../Audit.ts"
import * as Lineage from "../Lineage.ts"
import * as Finding from "./Finding.ts"
import { hostOf, type LanCluster, others, untilOneHost } from "./LanCluster.ts"
import * as Undone from "./Undone.ts"
import { newReigns } from "./Watch.ts"

export type Kind = "vpn" | "readdress" | "late-cable"

/** Found and played with within that, in milliseconds. */
const playedMsMax = 3_000
/** So long a node is without a network at its start. */
const lateMs = 5_000
/** An address changes twice, so long one after the other. */
const addressChanges = 2
const betweenMs = 2_000

/** A host is missed for its end; but its address may change as any other's. */
const victimOf = (cluster: LanCluster, kind: Kind, host: number, round: number): number =>
  kind === "readdress" && round % 2 === 1 ? host : others(cluster, [host])[round % (cluster.nodes().length - 1)]!

/** Waits until all play together, and tells how long that took. */
const played = (cluster: LanCluster) =>
  Effect.map(untilOneHost(cluster, cluster.nodes().map((_, i) => i), "all to follow one host"), ({ ms }) => ms)

/** Milliseconds, from each change on. */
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

/** Who follows another host than before, although nobody handed over. */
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
    for (const { cause, epoch } of taken) tally.broken.push(`round ${round + 1}: reign ${epoch} began by ${cause}`)
    for (const one of untouched) tally.broken.push(...Lineage.regressions(before[one]!, after[one]!))
    yield* Audit.living(tally, cluster)
    Undone.count(tally, cluster, undone, after, [place])
    if (kind === "vpn") yield* cluster.network.closeTunnel(place)
    Figures.progress(round + 1, rounds, `${kind}: played with after ${Figures.distribution(playedMs).p50} ms`)
  }
  return Finding.make(kind, rounds, tally, {
    distributions: { playedMs },
    counts: { falseTakeovers },
    goals: (found) => [
      Finding.goal("found and played with, the longest (ms)", found["playedMs"]!.max, playedMsMax),
      Finding.goal("false takeovers", falseTakeovers, 0)
    ]
  })
})
