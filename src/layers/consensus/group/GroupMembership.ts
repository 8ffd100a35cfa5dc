/** A node's membership of one group: the group's Raft log, and the state derived from it. */
import type { Scope } from "effect"
import { clusterId } from "../../../core/election/group/Founding.ts"
import { type Stage, stageOf } from "../../../core/election/group/Stage.ts"
import { isJoint } from "../../../core/raft/Configuration.ts"
import type { Roster } from "../../../protocol/Group.ts"
import type { GroupId, PeerId } from "../../../protocol/Ids.ts"
import type { RaftMessage } from "../../../protocol/Raft.ts"
import type { GroupStanding } from "../../../services/consensus/RaftGroup.ts"
import type { RaftLogService } from "../../../services/consensus/RaftLog.ts"
import type { RaftNode } from "../raft/RaftNode.ts"
import { type GroupNotes, roster } from "./GroupNotes.ts"
import * as ReignNotes from "./ReignNotes.ts"

export class GroupMembership {
  /** Whether this node may become the first host, if it leads a group of durable servers that has had none. */
  mayBegin = false
  /** The term in which this node, as the leader, has stopped hosting in order to dissolve the group. */
  pausedInTerm: number | null = null
  /** The index of the last roster that this node has appended. */
  private rosterAt = { term: 0, index: 0 }
  private clusterId: GroupId | undefined
  private votes = false
  private readonly enteredInTerm: number
  private known: ReadonlyArray<unknown> = []

  constructor(
    readonly group: GroupId,
    private readonly welcomedAt: number,
    readonly log: RaftLogService,
    readonly node: RaftNode,
    readonly notes: GroupNotes,
    /** Whether this node came from another group that dissolved. */
    private readonly followsAnother: boolean,
    private readonly runs: () => boolean,
    readonly scope: Scope.CloseableScope
  ) {
    this.enteredInTerm = node.raft.term
  }

  /** The known leader; null if there is none or the log has failed. */
  get leader(): PeerId | null {
    return this.runs() ? this.node.raft.leader : null
  }

  get isPaused(): boolean {
    return this.pausedInTerm === this.node.raft.term
  }

  /** Undefined until the log has a reign. All its reigns have the same root. */
  get cluster(): GroupId | undefined {
    const declared = this.clusterId === undefined && this.notes.note !== null && ReignNotes.parse(this.notes.note)
    if (declared) this.clusterId = clusterId(declared.reign.root)
    return this.clusterId
  }

  /** On the leader, whether `notes.roster` is the latest one. */
  get hasAppliedRoster(): boolean {
    return this.rosterAt.term !== this.node.raft.term || this.node.applied.index >= this.rosterAt.index
  }

  appendRoster(next: Roster): void {
    if (this.node.note(roster(next))) this.rosterAt = { term: this.node.raft.term, index: this.node.raft.lastIndex }
  }

  get isEstablished(): boolean {
    const { applied, raft } = this.node
    return this.runs() && raft.isEstablished && applied.index >= raft.commit
  }

  /**
   * This node's membership stage. It uses only persisted state, because peers rely on it still being true after a
   * restart.
   */
  get stage(): Stage {
    const { configuration, configurationIndex, keptConfiguration, self } = this.node.raft
    return stageOf(self, {
      committed: keptConfiguration,
      configuration,
      configurationIndex,
      welcomedAt: this.welcomedAt
    })
  }

  get voters(): ReadonlyArray<PeerId> {
    const { outgoing, voters } = this.node.raft.configuration
    return outgoing.length === 0 ? voters : [...new Set([...voters, ...outgoing])].sort()
  }

  get learners(): ReadonlyArray<PeerId> {
    return this.node.raft.configuration.learners
  }

  /** Whether the current membership configuration is committed. */
  get isSettled(): boolean {
    const { commit, configuration, configurationIndex } = this.node.raft
    return !isJoint(configuration) && commit >= configurationIndex
  }

  /** Whether the log's state has changed since the last call. Heartbeats alone do not count. */
  hasNews(): boolean {
    const { applied, raft: { commit, configuration, keptCommit, leader, term } } = this.node
    const before = this.known
    this.known = [term, leader, commit, keptCommit, applied.index, configuration]
    // Any reply from a learner may show that it has caught up.
    return (this.isEstablished && this.learners.length > 0) || this.known.some((value, at) => value !== before[at])
  }

  /**
   * A newcomer may have voted before it lost its state, so it ignores vote requests until that vote can no longer
   * count. A node that gave up a forked log has kept its vote, and the group may need it if the leader is lost before
   * it has sent its own log. Such a node votes only for a log that includes that leader's.
   */
  readonly accepts = (message: RaftMessage): boolean => {
    if (message._tag !== "vote" && message._tag !== "pre-vote") return true
    this.votes ||= this.stage !== "welcomed"
    return this.votes || (this.welcomedAt < 0 && message.lastTerm >= this.enteredInTerm)
  }

  standing(): GroupStanding {
    const { followsAnother, group, isEstablished, isSettled, leader, learners, log, voters } = this
    const { recovered, recoveries } = this.notes
    // A newcomer replays the group's history, but was admitted under the note that was current at its welcome.
    const note = this.node.applied.index < this.welcomedAt ? null : this.notes.note
    const { term } = this.node.raft
    return {
      group,
      log,
      term,
      leader,
      isEstablished: isEstablished && !this.isPaused,
      voters,
      learners,
      isSettled,
      followsAnother,
      note,
      recoveries,
      recovered
    }
  }
}
