/**
 * Leader election: timeouts, votes (Raft paper, 5.2 and 5.4.1) and the pre-vote round, which stops a node that cannot
 * win from disrupting the others (dissertation, 9.6).
 */
import type { PeerId } from "../../protocol/Ids.ts"
import type { Core } from "./Core.ts"
import { becomeLeader } from "./Leader.ts"
import type { Message, MessageOf } from "./Message.ts"
import { verdict } from "./Quorum.ts"

/**
 * For this many ticks after two nodes start a pre-vote together, only one of them continues. The window is short
 * because that one may be unable to win, for lack of a link.
 */
const youngTicks = 2

/** Advances the timers of a follower or candidate. */
export const tick = (core: Core): void => {
  core.electionElapsed += 1 / core.stretch
  if (core.electionElapsed >= core.electionTimeout) return preCampaign(core)
  if (core.role === "follower" || ++core.heartbeatElapsed < core.options.heartbeatTicks) return
  // Resend lost vote requests before the election times out.
  core.heartbeatElapsed = 0
  askForVotes(core)
}

/** Starts a pre-vote, if this node may campaign. */
export const preCampaign = (core: Core): void => {
  core.resetTimers()
  core.leader = null
  if (!core.log.mayCampaign(core.self, core.commit)) return
  core.role = "pre-candidate"
  core.votes.clear()
  core.votes.set(core.self, true)
  askForVotes(core)
  count(core)
}

/** Enters the next term and requests votes. The node's own vote counts once it is on disk. */
export const campaign = (core: Core, byTransfer: boolean): void => {
  core.resetTimers()
  core.role = "candidate"
  core.leader = null
  core.byTransfer = byTransfer
  core.votes.clear()
  core.enter(core.term + 1, core.self)
  askForVotes(core)
}

const request = (core: Core): Message => {
  const { lastIndex, lastTerm } = core.log
  return core.role === "pre-candidate"
    ? { _tag: "pre-vote", term: core.term + 1, lastIndex, lastTerm }
    : { _tag: "vote", term: core.term, lastIndex, lastTerm, transfer: core.byTransfer }
}

const ask = (core: Core, voter: PeerId): void =>
  // Persist first: a candidate that forgot its term could collect the same votes again and lead twice in one term.
  core.send(voter, request(core), core.role === "pre-candidate" ? "nothing" : "all")

const askForVotes = (core: Core): void => {
  const { outgoing, voters } = core.log.configuration
  for (const voter of new Set([...voters, ...outgoing])) {
    if (!core.votes.has(voter) && voter !== core.self) ask(core, voter)
  }
}

/** Handles a vote or pre-vote response. */
export const onAnswer = (core: Core, from: PeerId, granted: boolean): void => {
  // Only a voter's first answer counts.
  if (!core.votes.has(from)) core.votes.set(from, granted)
  count(core)
}

const count = (core: Core): void => {
  switch (verdict(core.log.configuration, (voter) => core.votes.get(voter))) {
    case "won":
      return core.role === "pre-candidate" ? campaign(core, false) : becomeLeader(core)
    case "lost":
      return core.becomeFollower(core.term, null)
    case "pending":
      return
  }
}

/** Counts this node's own vote once it is on disk. */
export const onPersisted = (core: Core): void => {
  if (core.role !== "candidate" || core.votes.has(core.self)) return
  if (core.writes.term === core.term && core.writes.vote === core.self) onAnswer(core, core.self, true)
}

/**
 * Whether this node believes that a leader is alive, in which case it votes for no other (dissertation, 4.2.3). A
 * leader counts itself until it fails a quorum check.
 */
export const hasLeader = (core: Core): boolean =>
  core.leader !== null && core.electionElapsed < core.options.electionTicks

export const onPreVote = (core: Core, from: PeerId, message: MessageOf<"pre-vote">): void => {
  const { lastIndex, lastTerm, term } = message
  if (term > core.term && hasLeader(core)) return core.onIgnored?.(from, message, "has-leader")
  const granted = term > core.term && core.log.isNotAheadOf(lastIndex, lastTerm)
  const rivals = granted && core.role === "pre-candidate" && term === core.term + 1
    && core.electionElapsed < youngTicks
  if (rivals && isBehind(core, from, message)) {
    // Ask again: the rival may have ignored the first request while it still believed in a leader.
    if (!core.votes.has(from)) ask(core, from)
    return
  }
  if (rivals) core.becomeFollower(core.term, null)
  if (granted) core.send(from, { _tag: "pre-vote-answer", term, granted }, "nothing")
  else core.send(from, { _tag: "pre-vote-answer", term: core.term, granted }, "term")
}

/** Whether the rival loses a simultaneous pre-vote: its log is equal to this node's and its id is lower. */
const isBehind = (core: Core, from: PeerId, { lastIndex, lastTerm }: MessageOf<"pre-vote">): boolean => {
  const { log } = core
  return lastTerm === log.lastTerm && lastIndex === log.lastIndex && from < core.self
}

/** Handles a vote request for this node's current term. */
export const onVote = (core: Core, from: PeerId, { lastIndex, lastTerm }: MessageOf<"vote">): void => {
  const free = core.vote === null || core.vote === from
  const granted = free && core.log.isNotAheadOf(lastIndex, lastTerm)
  if (granted) {
    // Abandon any pre-vote for the next term, to give this term's candidate a chance.
    core.becomeFollower(core.term, null)
    if (core.vote === null) core.voteFor(from)
  }
  core.send(from, { _tag: "vote-answer", term: core.term, granted }, "all")
}
