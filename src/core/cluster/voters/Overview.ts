/** What a runner or gateway concludes about the voters from the reports that it has. */
import type { PeerId } from "../../../protocol/Ids.ts"
import type { LogReport, Presence, VotersStatus } from "../../../protocol/Voters.ts"
import { isVoter } from "../../raft/Configuration.ts"
import { majority } from "../../raft/Quorum.ts"
import { addressOf, labelOf } from "./Names.ts"
import { isInPlaceOf, stays } from "./Roster.ts"

const rankOf = (
  { log, self }: Presence
): ReadonlyArray<number> => [
  log!.term,
  Number(log!.leader === self.id),
  log!.configurationIndex,
  Number(log!.leader !== null)
]

const isAhead = (a: ReadonlyArray<number>, b: ReadonlyArray<number>): boolean => {
  const at = a.findIndex((number, index) => number !== b[index])
  return at >= 0 && a[at]! > b[at]!
}

/** The most recent report, which is the leader's if there is one. */
export const newest = (presences: ReadonlyArray<Presence>): LogReport | null =>
  presences.reduce<Presence | null>(
    (best, one) => one.log !== null && (best === null || isAhead(rankOf(one), rankOf(best))) ? one : best,
    null
  )?.log ?? null

export const statusOf = (log: LogReport, isUp: (id: PeerId) => boolean): VotersStatus => {
  const { configuration, isSettled, leader, origin, roster, term } = log
  const spare = (voters: ReadonlyArray<PeerId>): number =>
    voters.length === 0 ? Infinity : voters.filter(isUp).length - majority(voters.length)
  const members = roster.map((entry) => ({
    id: entry.id,
    peerId: entry.peerId,
    name: labelOf(entry),
    address: addressOf(entry),
    role: isVoter(configuration, entry.id) ? "voter" as const : "learner" as const,
    isLeader: entry.id === leader,
    isUp: isUp(entry.id),
    isLeaving: entry.isLeaving
  }))
  return {
    cluster: origin.id,
    leader: members.find(({ isLeader }) => isLeader)?.peerId ?? null,
    term,
    survives: Math.min(spare(configuration.voters), spare(configuration.outgoing), members.length),
    isChanging: !isSettled || members.some(({ isLeaving, role }) => isLeaving || role === "learner"),
    members
  }
}

/**
 * Whether a runner is due to vote and does not yet. Until it does, the cluster has one voter fewer than its operator
 * may think.
 */
export const isBecomingVoter = ({ hasDisk, log, self }: Presence, { roster }: LogReport): boolean => {
  const isHeir = roster.some((one) => isInPlaceOf(one, self) && !one.isLeaving)
  const isDue = stays(roster, self.id) || (isHeir && hasDisk)
  if (!isDue || log === null) return isDue
  // Its own log must say so: a configuration that only the leader holds would be lost with the leader.
  const { configuration: { outgoing, voters }, isSettled } = log
  return !voters.includes(self.id) || (!isSettled && outgoing.length > 0 && !outgoing.includes(self.id))
}

/** How suitable a runner is for storage requests, from 0 (not at all) to 3. A voter that is leaving may soon be cut off. */
export const fitnessOf = ({ log, self }: Presence): number =>
  log === null || !isVoter(log.configuration, self.id)
    ? 0
    : log.leader === null
    ? 1
    : stays(log.roster, self.id)
    ? 3
    : 2
