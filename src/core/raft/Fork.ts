/**
 * Detects a leader whose log cannot be reconciled with this node's. Raft rules that out unless a node has forgotten a vote
 * or an entry, as one that runs from a copied or restored data directory has.
 */
import { crc32c } from "../network/udp/Crc32c.ts"
import type { Core } from "./Core.ts"
import type { Entry } from "./Entry.ts"
import type { Message } from "./Message.ts"

/** Tells apart the entries that two leaders of one term have put at the same index. */
export const checksumOf = (entry: Entry): number => entry._tag === "command" ? crc32c(entry.data, entry.data.length) : 0

/** Whether the message replaces a committed entry, or has another entry with the index and term of one of this log's. */
export const isFork = ({ commit, log, term }: Core, message: Message): boolean => {
  const differs = (index: number, theirTerm: number, checksum: () => number | undefined): boolean => {
    if ((log.term(index) ?? theirTerm) !== theirTerm) return index <= commit
    const own = log.entry(index)
    const theirs = own && checksum()
    return theirs !== undefined && theirs !== checksumOf(own!)
  }
  if (message.term < term) return false
  if (message._tag === "snapshot") return differs(message.snapshot.index, message.snapshot.term, () => undefined)
  return message._tag === "append" && (
    differs(message.prevIndex, message.prevTerm, () => message.prevChecksum)
    || message.entries.some((entry) => differs(entry.index, entry.term, () => checksumOf(entry)))
  )
}

/**
 * Gives up this node's log if the leader's ends in a later term, so that the newest log always survives. If both end in
 * the same term, a new election decides between them. Returns what to report, once.
 */
export const onFork = (core: Core, { term }: Message): string | null => {
  if (core.hasForked) return null
  if (term <= core.log.lastTerm) {
    core.becomeFollower(core.term + 1, null)
    return null
  }
  core.hasForked = true
  return "a log that cannot be reconciled with this node's; a data directory may have been copied or restored"
}
