/**
 * Counts acknowledged inputs that were undone, either by healing a partition or by a new host that could not wait for
 * an unreachable node.
 */
import type { Tally } from "../../src/programs/measure/bench/Audit.ts"
import * as BotAccounts from "../../src/programs/measure/bench/BotAccounts.ts"
import type { Status } from "../../src/protocol/Status.ts"
import type { LanCluster } from "./LanCluster.ts"

/** The undone inputs and reported losses so far, by node index. */
export interface Mark {
  readonly inputs: ReadonlyArray<number>
  readonly told: ReadonlyArray<number>
}

export const mark = (cluster: LanCluster, statuses: ReadonlyArray<Status>): Mark => ({
  inputs: cluster.nodes().map((node) => BotAccounts.read(node.botLog)?.undone ?? 0),
  told: statuses.map(({ counters }) => counters.lossesTold)
})

/**
 * Counts what was undone since `before`. `losers` are expected to lose inputs. Any other node may only do so without a
 * quorum, when it was so overloaded that it was presumed dead, and it must then be notified.
 */
export const count = (
  tally: Tally,
  cluster: LanCluster,
  before: Mark,
  statuses: ReadonlyArray<Status>,
  losers: ReadonlyArray<number>
): void => {
  const now = mark(cluster, statuses)
  for (const [place, inputs] of now.inputs.entries()) {
    const more = inputs - (before.inputs[place] ?? 0)
    if (more <= 0) continue
    if (!cluster.quorum && losers.includes(place)) tally.inputs.undone += more
    else if (!cluster.quorum && now.told[place]! > (before.told[place] ?? 0)) tally.inputs.missed += more
    else {
      tally.inputs.lost += more
      tally.broken.push(`node ${place + 1}: ${more} acknowledged inputs were undone without notice`)
    }
  }
}
