/**
 * Checks and dispatches incoming messages (Raft paper, figure 2: rules for all servers).
 *
 * A message that no correct peer could send is ignored, and the peer's link must be closed. Plausible lies go undetected,
 * since Raft tolerates crashes but not Byzantine faults.
 */
import type { PeerId } from "../../protocol/Ids.ts"
import type { Core } from "./Core.ts"
import * as Election from "./Election.ts"
import type { Entry } from "./Entry.ts"
import { isFromLeader, onLeader } from "./Follower.ts"
import * as Leader from "./Leader.ts"
import { onHeartbeatAnswer } from "./Leader.ts"
import type { Message, MessageOf } from "./Message.ts"

/** Describes why the message is impossible, or returns null. */
export const contradiction = (core: Core, message: Message): string | null => {
  if (message._tag === "append" && !followsRules(message)) return "entries that no valid leader could send"
  if (message._tag === "snapshot" && (message.snapshot.term > message.term || isForNobody(message.snapshot))) {
    return "a snapshot that no valid leader could send"
  }
  if (core.role !== "leader" || message.term !== core.term) return null
  if (isFromLeader(message)) return `a claim to lead term ${core.term}, which this node leads`
  const isAhead = (message._tag === "append-accepted" && message.match > core.log.lastIndex)
    || (message._tag === "heartbeat-answer" && message.round > core.reads.newest)
  return isAhead ? "a reply to a message that this node never sent" : null
}

/** Terms never decrease along a log, and none exceeds the sending leader's term. */
const followsRules = ({ entries, prevTerm, term }: MessageOf<"append">): boolean => {
  let before = prevTerm
  for (const entry of entries) {
    if (entry.term < before || (entry._tag === "configuration" && isForNobody(entry))) return false
    before = entry.term
  }
  return before <= term
}

const isForNobody = ({ configuration }: Pick<Extract<Entry, { _tag: "configuration" }>, "configuration">): boolean =>
  configuration.voters.length === 0

/**
 * The most that one message can raise a node's term, so that a forged message cannot exhaust the counter. A node that
 * is further behind catches up over several messages; skipping a term is safe if it sends nothing in that term.
 */
const termsAtOnceMax = 1024

export const receive = (core: Core, from: PeerId, message: Message): void => {
  if (message._tag === "pre-vote") return Election.onPreVote(core, from, message)
  if (message.term > core.term) {
    // A node with a live leader ignores vote requests, including their terms (dissertation, 4.2.3).
    if (message._tag === "vote" && !message.transfer && Election.hasLeader(core)) {
      return core.onIgnored?.(from, message, "has-leader")
    }
    // A granted pre-vote carries a term that begins only if the pre-vote succeeds.
    const ahead = message._tag === "pre-vote-answer" && message.granted
    const furthest = core.term + termsAtOnceMax
    if (message.term > furthest) return core.becomeFollower(furthest, null)
    if (!ahead) core.becomeFollower(message.term, isFromLeader(message) ? from : null)
  }
  if (message.term < core.term) return onOld(core, from, message)
  switch (message._tag) {
    case "pre-vote-answer":
      if (core.role === "pre-candidate" && message.term === core.term + (message.granted ? 1 : 0)) {
        Election.onAnswer(core, from, message.granted)
      }
      return
    case "vote":
      return Election.onVote(core, from, message)
    case "vote-answer":
      if (core.role === "candidate") Election.onAnswer(core, from, message.granted)
      return
    case "outdated":
      return
    case "append-accepted":
    case "append-rejected":
    case "heartbeat-answer":
    case "read":
      if (core.role === "leader") onFollower(core, from, message)
      return
    default:
      return onLeader(core, from, message)
  }
}

/** Tells the sender that its term is over, since it may still be leading or waiting for votes. */
const onOld = (core: Core, from: PeerId, message: Message): void => {
  core.onIgnored?.(from, message, "old-term")
  if (message._tag === "vote") return core.send(from, { _tag: "vote-answer", term: core.term, granted: false }, "term")
  if (isFromLeader(message) && message._tag !== "read-answer") {
    core.send(from, { _tag: "outdated", term: core.term }, "term")
  }
}

type FromFollower = MessageOf<"append-accepted" | "append-rejected" | "heartbeat-answer" | "read">

const onFollower = (core: Core, from: PeerId, message: FromFollower): void => {
  if (message._tag === "read") {
    core.reads.ask({ from, id: message.id })
    return
  }
  const progress = core.progress.get(from) ?? core.leavers.get(from)
  if (progress === undefined) return
  progress.active = true
  const { log } = core
  switch (message._tag) {
    case "append-accepted":
      if (!progress.accepted(message.match, log.firstIndex)) return
      Leader.advance(core)
      if (core.transferee === from) Leader.settleTransfer(core, from)
      return
    case "append-rejected":
      return progress.rejected(message.prevIndex, log.agreement(message.hintIndex, message.hintTerm))
    case "heartbeat-answer":
      onHeartbeatAnswer(core, progress, message.round)
      return Leader.confirmReads(core)
  }
}
