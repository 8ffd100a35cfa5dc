/** How many of a cluster's nodes are online. */
import type { Cluster } from "../../../protocol/Session.ts"

export interface Attendance {
  readonly online: number
  readonly total: number
  /** Members that a majority is waiting for and that this node has no link to. */
  readonly unlisted: ReadonlyArray<string>
}

/** A node counts as online if it responds, even while it has no host. */
export const attendanceOf = ({ missing = [], nodes }: Pick<Cluster, "missing" | "nodes">): Attendance => {
  const offline = nodes.filter(({ state }) => state === "down" || state === "suspect").map(({ name }) => name)
  const unlisted = [...missing]
  // One by one, because several nodes on one machine have the same name.
  for (const name of offline) if (unlisted.includes(name)) unlisted.splice(unlisted.indexOf(name), 1)
  return { online: nodes.length - offline.length, total: nodes.length + unlisted.length, unlisted }
}
