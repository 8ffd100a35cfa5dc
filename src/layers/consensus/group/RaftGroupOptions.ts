/** Options for a Raft group. All times are in milliseconds. */
import type { GroupId } from "../../../protocol/Ids.ts"
import { StateMachine, type StateMachineService } from "../../../services/consensus/StateMachine.ts"
import type { Options as RaftLogOptions } from "../raft/RaftLogOptions.ts"

export interface Options {
  /**
   * Options for the group's log. The group supplies its id and initial voters.
   * @default { snapshotEvery: 256 }
   */
  readonly raft: Partial<Omit<RaftLogOptions, "group" | "voters">>
  /**
   * Whether the election timeout grows with the measured round trips beyond a LAN.
   * @default true, unless `raft` changes that timeout
   */
  readonly followsPaths?: boolean
  /**
   * Creates the log's state machine. It is called for each group that this node enters.
   * @default a machine that ignores all commands
   */
  readonly machine: (group: GroupId) => StateMachineService
  /**
   * A voter that has been missing for this long is removed, provided that three remain.
   * @default 10_000
   */
  readonly removeAfterMs: number
  /**
   * How long a node without a group waits for a node with a higher id to found one, and for a group to elect its
   * leader.
   * @default 1_500
   */
  readonly patienceMs: number
  /**
   * How often a node broadcasts its presence when it has not changed.
   * @default 500
   */
  readonly tellEveryMs: number
  /**
   * How often a node repeats its request to join.
   * @default 100
   */
  readonly askEveryMs: number
}

const nothing = new Uint8Array(0)

/** The state machine of a log that has no commands. */
const noMachine = StateMachine.make({ apply: () => nothing, snapshot: () => nothing, restore: () => {} })

export const defaults: Options = {
  // Snapshot often, so that a newcomer has only a short log to fetch.
  raft: { snapshotEvery: 256 },
  machine: () => noMachine,
  removeAfterMs: 10_000,
  patienceMs: 1_500,
  tellEveryMs: 500,
  askEveryMs: 100
}
