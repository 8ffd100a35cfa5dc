/** Options for one node of a Raft log. */
import { defaults as coreDefaults, type Options as CoreOptions } from "../../../core/raft/Options.ts"
import type { Bounds } from "../../../core/raft/Sessions.ts"
import { GroupId, type PeerId } from "../../../protocol/Ids.ts"
import { appendEntriesMax, commandBytesMax } from "../../../protocol/Raft.ts"
import { headerBytes } from "./Command.ts"

export interface Options {
  /**
   * The log's name, which must be the same on all its nodes.
   * @default "log"
   */
  readonly group: GroupId
  /**
   * The initial voters, which must be the same on all nodes that start with empty storage. If empty, this node waits to
   * be added.
   * @default []
   */
  readonly voters: ReadonlyArray<PeerId>
  /**
   * Length of a tick. With ten election ticks, a follower waits 150 to 300 ms for its leader (Raft paper, 5.2).
   * @default 15
   */
  readonly tickMs: number
  readonly core: CoreOptions
  /**
   * A snapshot is taken after this many entries or `snapshotEveryBytes` bytes of commands, once the log is also as
   * large as the last snapshot.
   * @default 8192
   */
  readonly snapshotEvery: number
  readonly snapshotEveryBytes: number
  /**
   * Maximum commands, and maximum reads, queued on this node.
   * @default 4096
   */
  readonly waitingMax: number
  /**
   * Maximum commands in flight from this node. Must not exceed `sessions.resultsMax`.
   * @default 256
   */
  readonly windowMax: number
  /**
   * Timeout for a command, a read or a membership change, in ticks.
   * @default 667
   */
  readonly timeoutTicks: number
  /**
   * A request that is neither answered nor declined is resent after this many ticks.
   * @default 67
   */
  readonly resendTicks: number
  /** Limits of the session table, which must be the same on all nodes. */
  readonly sessions: Bounds
  /**
   * How many recent commands `committed` can replay.
   * @default 8192
   */
  readonly committedMax: number
  readonly committedBytesMax: number
}

export const defaults: Options = {
  group: GroupId.make("log"),
  voters: [],
  tickMs: 15,
  core: { ...coreDefaults, appendEntriesMax, commandBytesMax: commandBytesMax + headerBytes },
  snapshotEvery: 8_192,
  snapshotEveryBytes: 16 * 1024 * 1024,
  waitingMax: 4_096,
  windowMax: 256,
  timeoutTicks: 667,
  resendTicks: 67,
  sessions: { sessionsMax: 256, resultsMax: 256 },
  committedMax: 8_192,
  committedBytesMax: 8 * 1024 * 1024
}
