/** The cluster that all scenarios run on: real nodes in network namespaces, with functions that wait for it. */
import { Effect } from "effect"
import * as BenchCluster from "../../src/programs/measure/bench/BenchCluster.ts"
import * as LanNetwork from "../../src/programs/measure/bench/lan/LanNetwork.ts"
import * as Lineage from "../../src/programs/measure/bench/Lineage.ts"
import * as NodeProcess from "../../src/programs/measure/bench/NodeProcess.ts"
import type { Status } from "../../src/protocol/Status.ts"

export interface LanCluster extends BenchCluster.BenchCluster {
  readonly network: LanNetwork.LanNetwork
  readonly quorum: boolean
  /** The status of one node, or null when it does not answer. */
  readonly lookAt: (place: number) => Effect.Effect<Status | null>
}

/** With a quorum every node has a data directory, so that a killed node returns as the same member. */
export const make = Effect.fnUntraced(function*(count: number, quorum: boolean) {
  const network = yield* LanNetwork.make(count)
  const cluster = yield* BenchCluster.make(count, {
    ground: network.ground,
    more: (index, directory) => quorum ? ["--quorum", "--data-dir", `${directory}/node-${index + 1}`] : []
  })
  return {
    ...cluster,
    network,
    quorum,
    lookAt: (place) => Effect.suspend(() => NodeProcess.status(cluster.nodes()[place]!))
  } satisfies LanCluster as LanCluster
})

/**
 * Waits until these nodes follow one host, in an epoch above `epoch`, and are all playing. Returns the elapsed
 * milliseconds and their statuses.
 */
export const untilOneHost = Effect.fnUntraced(function*(
  cluster: LanCluster,
  places: ReadonlyArray<number>,
  what: string,
  epoch = -1
) {
  const began = performance.now()
  const isProgressing = Lineage.progressCheck()
  const statuses = yield* NodeProcess.until(
    Effect.map(Effect.forEach(places, cluster.lookAt, { concurrency: "unbounded" }), (all) => {
      const known = all.filter((status) => status !== null)
      const playing = known.filter(isProgressing)
      return playing.length === all.length && isOneHost(known) && known[0]!.epoch! > epoch ? known : null
    }),
    what,
    { everyMs: 20 }
  )
  return { ms: performance.now() - began, statuses }
})

const isOneHost = (all: ReadonlyArray<Status>): boolean =>
  all.every(({ epoch, host }) => host !== null && host === all[0]!.host && epoch === all[0]!.epoch)
  && all.some(({ peerId, role }) => role === "host" && peerId === all[0]!.host)

export const hostOf = (statuses: ReadonlyArray<Status>): number => statuses.findIndex(({ role }) => role === "host")

/** The indexes of all other nodes. */
export const others = (cluster: LanCluster, places: ReadonlyArray<number>): ReadonlyArray<number> =>
  cluster.nodes().map((_, place) => place).filter((place) => !places.includes(place))
