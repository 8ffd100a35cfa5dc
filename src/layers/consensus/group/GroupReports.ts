/** Explains to the operator why a server has no cluster, or that there are two. */
import { Effect } from "effect"
import type { GroupId, PeerId } from "../../../protocol/Ids.ts"
import type { Conflict } from "../../../services/consensus/Servers.ts"
import type { GroupState } from "./GroupState.ts"

/** An ordinary founding or merger is over by then. */
const reportAfterMs = 5_000
const repeatMs = 60_000

export const describe = (own: GroupId, { cluster, servers }: Conflict): string =>
  `Two clusters have the same name: this server is in ${own}, and ${servers.join(", ")} in ${cluster}. `
  + "Both may hold play, so neither is replaced. Choose the one to give up, stop all its servers, "
  + "and start them with --peer and new, empty data directories."

export const make = (state: GroupState) => {
  const { nowMs, peers } = state
  /** Since when each other cluster has been in sight. */
  let rivalSince = new Map<GroupId, number>()

  const rivals = (): ReadonlyMap<GroupId, ReadonlyArray<PeerId>> => {
    const clusters = new Map<GroupId, ReadonlyArray<PeerId>>()
    for (const peer of peers.sights.keys()) {
      const cluster = state.rivalOf(peer)
      if (cluster !== undefined) clusters.set(cluster, [...clusters.get(cluster) ?? [], peer])
    }
    return clusters
  }

  const conflicts = (): ReadonlyArray<Conflict> =>
    [...rivals()].filter(([cluster]) => nowMs() - (rivalSince.get(cluster) ?? Infinity) >= reportAfterMs)
      .map(([cluster, nodes]) => ({ cluster, servers: nodes.map((node) => state.serverOf(node).name).sort() }))

  const waitsFor = (): string | null => {
    if (!state.isFounding) return null
    const clustered = [...peers.sights].filter(([, sight]) => sight?.cluster !== undefined)
    const [, chosen] = clustered.find(([, sight]) => sight!.group === state.asked?.group) ?? clustered[0] ?? []
    const members = clustered.filter(([, sight]) => sight?.cluster === chosen?.cluster)
    if (members.length > 0) {
      return `the cluster of ${members.map(([peer]) => state.serverOf(peer).name).sort().join(", ")} to admit this `
        + "server. That needs a majority of its voters, and \"hostless status\" there shows who is missing"
    }
    const { absent, lacking } = state.countListed(state.membership?.voters ?? peers.sights.keys())
    return lacking === 0
      ? null
      : `${lacking} of the peers ${absent.join(", ")}, because this server is empty and they may hold a cluster. `
        + "To found a new one without them, run \"hostless voters found\""
  }

  const log = Effect.gen(function*() {
    rivalSince = new Map([...rivals().keys()].map((cluster) => [cluster, rivalSince.get(cluster) ?? nowMs()]))
    for (const conflict of conflicts()) {
      if (state.isDue(`conflict ${conflict.cluster}`, repeatMs)) {
        yield* Effect.logError(describe((state.cluster ?? state.home)!, conflict))
      }
    }
    const reason = nowMs() - state.sinceMs >= reportAfterMs ? waitsFor() : null
    if (reason !== null && state.isDue(reason, repeatMs)) yield* Effect.logWarning(`Waiting for ${reason}.`)
  })

  return { conflicts, log, waitsFor }
}
