/**
 * Decides what a node without a group does: ask to join one, wait for another node to found one, or found one itself.
 */
import { wordToHex } from "../../../protocol/Bytes.ts"
import type { GroupId, PeerId } from "../../../protocol/Ids.ts"
import type { ReignRef } from "../../../protocol/Reign.ts"
import { hash } from "../../data/StateHash.ts"
import { heavier, type PeerReports, weightOf } from "./PeerReports.ts"

export interface Situation {
  readonly self: PeerId
  /** The linked peers and their latest reports. */
  readonly sights: PeerReports
  /** The linked peers that have stopped responding. Their reports may be out of date. */
  readonly silent: ReadonlySet<PeerId>
  readonly dissolved: ReadonlySet<GroupId>
  /** How long this node has been without a group. */
  readonly forMs: number
}

export interface Patience {
  /** How long a node listens before it founds a group. */
  readonly listenMs: number
  /** How long it waits for a higher node to found a group, or for a group to elect a leader. */
  readonly patienceMs: number
}

export type Step =
  | { readonly _tag: "wait" }
  | { readonly _tag: "found" }
  | { readonly _tag: "ask"; readonly group: GroupId; readonly leader: PeerId }

const wait: Step = { _tag: "wait" }

/** Whether a peer holds a match. */
export const seesMatch = (sights: PeerReports): boolean =>
  [...sights.values()].some((sight) => sight?.stake !== undefined)

/** The id of the cluster whose first reign was `root`. */
export const clusterId = ({ epoch, host }: ReignRef): GroupId => wordToHex(hash([host, epoch])) as GroupId

export const seesCluster = (sights: PeerReports): boolean =>
  [...sights.values()].some((sight) => sight?.cluster !== undefined)

export const next = (
  { dissolved, forMs, self, sights, silent }: Situation,
  { listenMs, patienceMs }: Patience
): Step => {
  let best: Extract<Step, { readonly _tag: "ask" }> | null = null
  let bestWeight: ReturnType<typeof weightOf> = null
  /** Whether `best` comes from the leader's own report. */
  let isOwnWord = false
  let isElecting = false
  let isLeaderUnheard = false
  let higher = false
  for (const [peer, sight] of sights) {
    if (sight === null) continue
    const { group, leader } = sight
    if (group === null) higher ||= peer > self
    if (group === null || dissolved.has(group)) continue
    if (leader === null || leader === self) {
      isElecting = true
      continue
    }
    if (silent.has(peer) || silent.has(leader)) {
      isLeaderUnheard = true
      continue
    }
    const weight = weightOf(sight)!
    // Among reports on the same group, prefer the leader's own.
    const better = bestWeight === null || best === null || (weight.group === bestWeight.group
      ? leader === peer && !isOwnWord
      : heavier(weight, bestWeight))
    if (!better) continue
    best = { _tag: "ask", group, leader }
    isOwnWord = leader === peer
    bestWeight = weight
  }
  if (best !== null) return best
  // A match that is waiting for its majority or behind a silent link may resume, and a second game would then be rolled back.
  if (forMs < listenMs || isLeaderUnheard || seesMatch(sights)) return wait
  // A peer that has not reported yet may be in a group.
  const isUnknown = [...sights.values()].some((sight) => sight === null)
  return (isElecting || higher || isUnknown) && forMs < patienceMs ? wait : { _tag: "found" }
}
