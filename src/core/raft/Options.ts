/** A Raft node's timeouts and limits. */
export interface Options {
  /**
   * The election timeout. A follower campaigns after a random one to two times this many ticks without a leader. It is
   * also how long a leader is presumed alive, and how long it keeps leading without a quorum (Raft paper, 5.2;
   * dissertation, 6.2 and 4.2.3).
   * @default 10
   */
  readonly electionTicks: number
  /**
   * The ticks between a leader's heartbeats. Keep it well below `electionTicks`.
   * @default 2
   */
  readonly heartbeatTicks: number
  /**
   * The maximum number of entries in one append.
   * @default 256
   */
  readonly appendEntriesMax: number
  /**
   * The maximum size of one append, unless a single entry is larger.
   * @default 64 KiB
   */
  readonly appendBytesMax: number
  /**
   * The maximum number of unacknowledged appends per follower.
   * @default 64
   */
  readonly inFlightMessagesMax: number
  /**
   * The maximum size of the unacknowledged appends per follower.
   * @default 1 MiB
   */
  readonly inFlightBytesMax: number
  /**
   * The maximum size of a command.
   * @default 32 KiB
   */
  readonly commandBytesMax: number
  /**
   * The size of uncommitted entries beyond which a leader refuses commands.
   * @default 4 MiB
   */
  readonly uncommittedBytesMax: number
  /**
   * The number of entries in memory at which a leader refuses commands until the log is compacted. A follower accepts
   * twice as many.
   * @default 262144
   */
  readonly logEntriesMax: number
  /**
   * The number of entries before a snapshot to keep for followers that are slightly behind.
   * @default 256
   */
  readonly trailingEntries: number
  /**
   * The maximum number of entries to keep for a live follower that is further behind or is receiving a snapshot.
   * @default 131072
   */
  readonly catchUpEntriesMax: number
  /**
   * The maximum size of the entries kept for followers when compacting.
   * @default 64 MiB
   */
  readonly catchUpBytesMax: number
  /**
   * The maximum number of committed entries in one output.
   * @default 1024
   */
  readonly committedEntriesMax: number
  /**
   * The maximum size of the committed entries in one output.
   * @default 1 MiB
   */
  readonly committedBytesMax: number
  /**
   * The maximum number of pending reads.
   * @default 1024
   */
  readonly readsMax: number
  /**
   * The ticks without progress on a snapshot after which the leader probes the follower.
   * @default 100
   */
  readonly snapshotTicks: number
}

export const defaults: Options = {
  electionTicks: 10,
  heartbeatTicks: 2,
  appendEntriesMax: 256,
  appendBytesMax: 64 * 1024,
  inFlightMessagesMax: 64,
  inFlightBytesMax: 1024 * 1024,
  commandBytesMax: 32 * 1024,
  uncommittedBytesMax: 4 * 1024 * 1024,
  logEntriesMax: 262_144,
  trailingEntries: 256,
  catchUpEntriesMax: 131_072,
  catchUpBytesMax: 64 * 1024 * 1024,
  committedEntriesMax: 1_024,
  committedBytesMax: 1024 * 1024,
  readsMax: 1_024,
  snapshotTicks: 100
}
