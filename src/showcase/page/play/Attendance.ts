/** How many of a cluster's nodes are online. */
import type { Cluster } from "../../../protocol/Session.ts"

export interface Attendance {
  readonly online: number
  readonly total: number
  /** Members that a majority is waiting for and that this node has no link to. */
  readonly unlisted: ReadonlyArray<string>
}

/**
 * A node counts as online if it responds, even while it has no host. While a majority is missing, the count is of the
 * voting members, like the one on the halt card.
 */
export const attendanceOf = ({ missing, nodes, voters }: Pick<Cluster, "missing" | "nodes" | "voters">): Attendance => {
  if (missing === undefined || voters === undefined) {
    const online = nodes.filter(({ state }) => state !== "down" && state !== "suspect").length
    return { online, total: nodes.length, unlisted: [] }
  }
  const unlisted = [...missing]
  // One by one, because several nodes on one machine have the same name.
  for (const { name, self } of nodes) if (!self && unlisted.includes(name)) unlisted.splice(unlisted.indexOf(name), 1)
  return { online: voters - missing.length, total: voters, unlisted }
}
