/**
 * The messages between the nodes of a Raft log: those of `core/raft`, snapshot chunks and commands forwarded to the
 * leader.
 */
import { Schema } from "effect"
import { Count, GroupId, PeerId } from "./Ids.ts"
import { optional } from "./Optional.ts"
import { bytesUpTo } from "./PlainData.ts"

/** The maximum size of a command, in bytes. `commandHeaderBytesMax` limits the header that precedes it in an entry. */
export const commandBytesMax = 32 * 1024
export const commandHeaderBytesMax = 64
/** The maximum number of entries in one append. */
export const appendEntriesMax = 256
/** The maximum number of commands in one message to the leader. */
export const proposalsMax = 256
/** The maximum size of a snapshot chunk, in bytes. */
export const partBytesMax = 192 * 1024
/** The maximum size of a snapshot, in bytes. */
export const snapshotBytesMax = 64 * 1024 * 1024
/** The limit for each list of members: voters, outgoing voters and learners. */
const membersMax = 64

const Command = bytesUpTo(commandBytesMax + commandHeaderBytesMax)
const Members = Schema.Array(PeerId).pipe(Schema.maxItems(membersMax))

export const Configuration = Schema.Struct({
  /** The members whose majority decides. */
  voters: Members,
  /** In a joint configuration, the previous voters, whose majority must also agree. Otherwise empty. */
  outgoing: Members,
  /** Members that receive the log but do not vote (4.2.1). No learner is also a voter, old or new. */
  learners: Members,
  /** Previous voters that become learners when the joint configuration ends. */
  learnersNext: Members,
  /** Whether the leader leaves the joint configuration automatically once it is committed. */
  autoLeave: Schema.Boolean
})
export type Configuration = typeof Configuration.Type

/**
 * A log entry: its term, and a command, a configuration or null (a leader's first entry). Its position gives its index.
 */
const Entry = Schema.Tuple(Count, Schema.Union(Command, Schema.Null, Configuration))
export type Entry = typeof Entry.Type

/** AppendEntries (Raft paper, 5.3). The entries directly follow `prevIndex`. */
export const Append = Schema.TaggedStruct("append", {
  term: Count,
  prevIndex: Count,
  prevTerm: Count,
  /** The checksum of the entry at `prevIndex`, sent while the leader looks for the place where the logs agree. */
  prevChecksum: optional(Count),
  entries: Schema.Array(Entry).pipe(Schema.maxItems(appendEntriesMax)),
  commit: Count
})

/** A snapshot chunk that starts at `offset`, out of `total` bytes. `of` is the term of the snapshot's last entry. */
export const SnapshotPart = Schema.TaggedStruct("snapshot-part", {
  term: Count,
  index: Count,
  of: Count,
  configuration: Configuration,
  total: Count.pipe(Schema.lessThanOrEqualTo(snapshotBytesMax)),
  offset: Count,
  bytes: bytesUpTo(partBytesMax)
})
export type SnapshotPart = typeof SnapshotPart.Type

/** Acknowledges the chunk at `offset`. The sender has the first `received` bytes of the snapshot. */
export const SnapshotReceived = Schema.TaggedStruct("snapshot-received", {
  index: Count,
  of: Count,
  offset: Count,
  received: Count
})
export type SnapshotReceived = typeof SnapshotReceived.Type

/** Commands forwarded to the leader, already encoded for its log. */
export const Proposals = Schema.TaggedStruct("proposals", {
  commands: Schema.Array(Command).pipe(Schema.minItems(1), Schema.maxItems(proposalsMax))
})

/**
 * The sender did not append these commands, so they must be resent. The numbers are from the recipient's session; 0 is
 * the command that opens a session.
 */
export const Declined = Schema.TaggedStruct("declined", {
  numbers: Schema.Array(Count).pipe(Schema.minItems(1), Schema.maxItems(proposalsMax))
})

const asked = { term: Count, lastIndex: Count, lastTerm: Count }

/** `term` is the sender's own unless stated otherwise. Section numbers refer to Ongaro's dissertation. */
export const RaftMessage = Schema.Union(
  /**
   * Asks whether the recipient would vote for the sender. `term` is the next term, which the sender enters only if it
   * can win (9.6).
   */
  Schema.TaggedStruct("pre-vote", asked),
  /** If the pre-vote is granted, `term` is that of the request. */
  Schema.TaggedStruct("pre-vote-answer", { term: Count, granted: Schema.Boolean }),
  /**
   * RequestVote (Raft paper, 5.2). `transfer` means that the leader asked for this election, so voters need not wait
   * for it to time out (4.2.3).
   */
  Schema.TaggedStruct("vote", { ...asked, transfer: Schema.Boolean }),
  Schema.TaggedStruct("vote-answer", { term: Count, granted: Schema.Boolean }),
  Append,
  /** The sender has stored the leader's log up to `match` on disk. */
  Schema.TaggedStruct("append-accepted", { term: Count, match: Count }),
  /**
   * The sender has no entry at `prevIndex`, or a different one. The logs cannot match beyond `hintIndex`, whose entry
   * has the term `hintTerm`.
   */
  Schema.TaggedStruct("append-rejected", { term: Count, prevIndex: Count, hintIndex: Count, hintTerm: Count }),
  /** `round` is the latest round of reads waiting for confirmation that the sender is still the leader (6.4). */
  Schema.TaggedStruct("heartbeat", { term: Count, commit: Count, round: Count }),
  Schema.TaggedStruct("heartbeat-answer", { term: Count, round: Count }),
  /** Tells a leader that its term is out of date. */
  Schema.TaggedStruct("outdated", { term: Count }),
  /** Tells the recipient to start an election immediately (3.10). */
  Schema.TaggedStruct("time-out-now", { term: Count }),
  /** A follower asks which index it must have applied before it serves a read (6.4). */
  Schema.TaggedStruct("read", { term: Count, id: Count }),
  Schema.TaggedStruct("read-answer", { term: Count, id: Count, index: Count }),
  SnapshotPart,
  SnapshotReceived,
  Proposals,
  Declined
)
export type RaftMessage = typeof RaftMessage.Type

/** A message with the id of its group. Messages for a different group are ignored. */
export const RaftFrame = Schema.Struct({
  group: GroupId,
  message: RaftMessage
})
export type RaftFrame = typeof RaftFrame.Type
