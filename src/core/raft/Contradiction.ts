/**
 * Detects messages that no correct peer could send. They are ignored and the peer's link must be closed. Plausible lies
 * go undetected, since Raft tolerates crashes but not Byzantine faults.
 */
import type { Core } from "./Core.ts"
import type { Entry } from "./Entry.ts"
import { isFromLeader } from "./Follower.ts"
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
