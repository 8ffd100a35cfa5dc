/** Decides a group leader's membership changes, one at a time, from join requests and absences. */
import type { Join, Roster } from "../../../protocol/Group.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { membersMax } from "../../../protocol/Reign.ts"
import type { Change } from "../../raft/ConfigurationChange.ts"
import { majority } from "../../raft/Quorum.ts"
import { empty, hasMajority, retiring, votersKept } from "./Roster.ts"

/**
 * How a member is absent. `left`: it said goodbye. `leaving`: it is shutting down but still running. `ended`: its
 * process or machine closed the link. `silent`: it is not responding. `kept`: it is a durable server, which is expected
 * back however it went.
 */
export interface Absence {
  readonly how: "left" | "leaving" | "ended" | "silent" | "kept"
  readonly forMs: number
}

export interface Situation {
  readonly self: PeerId
  readonly voters: ReadonlyArray<PeerId>
  readonly learners: ReadonlyArray<PeerId>
  readonly asks: ReadonlyMap<PeerId, Pick<Join, "stage">>
  readonly absences: ReadonlyMap<PeerId, Absence>
  readonly roster?: Roster
  /** Whether a learner holds enough to become a voter. */
  readonly hasCaughtUp: (peer: PeerId) => boolean
}

export type Step =
  | { readonly _tag: "change"; readonly change: Change }
  | { readonly _tag: "welcome"; readonly peer: PeerId }
  /** The leader is to lose its vote, so this peer must lead first. */
  | { readonly _tag: "transfer"; readonly peer: PeerId }

const remove = (node: PeerId): Step => ({ _tag: "change", change: { _tag: "remove", node } })

/** The next step to take when no change is in progress, or null. */
export const next = (situation: Situation, removeAfterMs: number): Step | null =>
  gone(situation) ?? retired(situation) ?? asked(situation) ?? vanished(situation, removeAfterMs)

/** Takes a vote away as the roster says, provided that a majority of the rest is up. A running server stays a learner. */
const retired = ({ absences, hasCaughtUp, roster = empty, self, voters }: Situation): Step | null => {
  const isUp = (voter: PeerId): boolean => !absences.has(voter)
  const due = retiring(roster, { isUp, voters }, hasCaughtUp)
  const node = due.find((one) => hasMajority(voters.filter((voter) => voter !== one), isUp))
  if (node === undefined) return null
  if (node !== self) return isUp(node) ? { _tag: "change", change: { _tag: "learner", node } } : remove(node)
  const peer = voters.find((voter) => isUp(voter) && !due.includes(voter))
  return peer === undefined ? null : { _tag: "transfer", peer }
}

/** Removes members that have left, and then those that are leaving while they can still vote. */
const gone = (situation: Situation): Step | null => {
  const { absences, learners, self, voters } = situation
  const others = [...voters, ...learners].filter((member) => member !== self)
  const leaver = others.find((member) => absences.get(member)?.how === "left")
    ?? others.find((member) => absences.get(member)?.how === "leaving")
  if (leaver !== undefined) return voters.includes(leaver) ? release(situation, leaver) : remove(leaver)
  // With two voters, the leader can safely remove the other, which cannot become leader without its vote.
  const other = voters.find((voter) => voter !== self)
  return voters.length === 2 && other !== undefined && absences.get(other)?.how === "ended" ? remove(other) : null
}

/**
 * A change applies as soon as it is written. If B leaves while C is down, removing B would make A depend on C, which
 * may never return. So C is removed first, with B's vote. If B has already gone, both are kept, since either will do.
 */
const release = ({ absences, voters }: Situation, leaver: PeerId): Step | null => {
  const canVote = (voter: PeerId): boolean => (absences.get(voter)?.how ?? "leaving") === "leaving"
  const rest = voters.filter((voter) => voter !== leaver)
  const needed = majority(rest.length)
  if (rest.filter(canVote).length >= needed || needed < majority(voters.length)) return remove(leaver)
  const down = rest.find((voter) => !canVote(voter) && absences.get(voter)?.how !== "kept")
  return canVote(leaver) && down !== undefined ? remove(down) : null
}

const answer = (
  { absences, hasCaughtUp, learners, roster, voters }: Situation,
  peer: PeerId,
  stage: Join["stage"]
): Step | null => {
  const isLearner = learners.includes(peer)
  const isMember = isLearner || voters.includes(peer)
  if (stage === "fresh") {
    // The node has forgotten its earlier votes, so its old membership must be removed first.
    if (isMember) return remove(peer)
    return voters.length + learners.length < membersMax ? { _tag: "welcome", peer } : null
  }
  if (!isMember) return { _tag: "change", change: { _tag: "learner", node: peer } }
  const replaced = roster?.replacing?.by === peer ? roster.replacing.voter : null
  const awaitsRemoval = replaced !== null && voters.includes(replaced) && absences.has(replaced)
  if (awaitsRemoval || roster?.nonVoters.includes(peer)) return null
  return isLearner && stage === "learner" && hasCaughtUp(peer)
    ? { _tag: "change", change: { _tag: "voter", node: peer } }
    : null
}

/**
 * Steps that leave the voters alone come first. A change of voters must wait for the host's sync, which may itself be
 * waiting for a node that has yet to be admitted.
 */
const asked = (situation: Situation): Step | null => {
  const { absences, asks, self, voters } = situation
  const steps = [...asks]
    .filter(([peer]) => peer !== self && !absences.has(peer))
    .sort(([a], [b]) => a < b ? -1 : 1)
    .flatMap(([peer, { stage }]) => answer(situation, peer, stage) ?? [])
  const keepsVoters = (step: Step): boolean =>
    step._tag !== "change" || votersAfter(voters, step.change).length === voters.length
  return steps.find(keepsVoters) ?? steps[0] ?? null
}

const vanished = ({ absences, learners, voters }: Situation, removeAfterMs: number): Step | null => {
  const forMs = (peer: PeerId): number => absences.get(peer)?.forMs ?? 0
  const learner = learners.find((peer) => forMs(peer) >= removeAfterMs)
  if (learner !== undefined) return remove(learner)
  if (voters.length <= votersKept) return null
  const longest = [...voters].sort((a, b) => forMs(b) - forMs(a))[0]!
  return forMs(longest) >= removeAfterMs ? remove(longest) : null
}

export const votersAfter = (voters: ReadonlyArray<PeerId>, { _tag, node }: Change): ReadonlyArray<PeerId> => {
  const others = voters.filter((voter) => voter !== node)
  return _tag === "voter" ? [...others, node] : others
}
