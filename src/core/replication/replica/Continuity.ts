/** Decides whether a node can know that a change of host has cost no player anything, at any node. */
import { equals, type Reign, type ReignCause } from "../../../protocol/Reign.ts"

export interface Succession {
  readonly cause: ReignCause
  /** Null if this process has not played under the previous host. */
  readonly from: Reign | null
  readonly to: Reign
  readonly hasQuorum: boolean
  /** Whether another node has failed along with the previous host. */
  readonly hasOtherFailure: boolean
}

/** Without a quorum, a silent host may be playing on, and a second failure may have taken the only other copy. */
export const isLossless = ({ cause, from, hasOtherFailure, hasQuorum, to }: Succession): boolean => {
  if (from === null || cause === "start" || cause === "heal") return false
  return hasQuorum
    ? equals(from.root, to.root) && from.recoveries === to.recoveries
    : cause !== "silence" && !hasOtherFailure
}
