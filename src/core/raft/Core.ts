/** A node's state, and the transitions that all roles share. */
import type { PeerId } from "../../protocol/Ids.ts"
import { nextInt, type Random } from "../data/Random.ts"
import type { Stored } from "./Entry.ts"
import { Log } from "./Log.ts"
import type { Message } from "./Message.ts"
import type { Options } from "./Options.ts"
import type { Envelope, Read } from "./Output.ts"
import type { Progress } from "./Progress.ts"
import { Reads } from "./Reads.ts"
import { Writes } from "./Writes.ts"

export type Role = "follower" | "pre-candidate" | "candidate" | "leader"

/** What must be on disk before a message is sent: nothing, the term that it carries, or all of the node's state. */
export type Needs = "nothing" | "term" | "all"

/** Why a valid message is not acted on: its term is over, or it asks for a vote while a leader is alive. */
export type Ignoring = "old-term" | "has-leader"

export class Core {
  role: Role = "follower"
  /** At least the term of the log's last entry, and on a leader equal to it. */
  term: number
  /** The vote in `term`. A candidate or leader has voted for itself. */
  vote: PeerId | null
  /** The leader of `term`, if known. It is `self` exactly while this node leads. */
  leader: PeerId | null = null
  /** All entries up to here are committed. `log.snapshot.index <= commit <= log.lastIndex`. */
  commit: number
  /** All entries up to here have been output for applying. `handed <= commit`. */
  handed: number
  /** Ticks since the node last heard from a leader, started an election or, as leader, checked its quorum. */
  electionElapsed = 0
  /** The factor by which election timeouts are stretched. A tick adds its inverse to `electionElapsed`. */
  stretch = 1
  /** On the leader, for how many unstretched election timeouts no quorum has responded. */
  unheardTimeouts = 0
  heartbeatElapsed = 0
  /** The value of `electionElapsed` at which a follower starts an election. */
  electionTimeout = 0
  /** On a candidate or pre-candidate, the votes received so far. */
  readonly votes = new Map<PeerId, boolean>()
  /** Whether the current election was requested by the leader. */
  byTransfer = false
  /** On the leader, the progress of each member, including itself. Empty on any other node, as is `leavers`. */
  readonly progress = new Map<PeerId, Progress>()
  /** On the leader, recently removed members that still need to learn of their removal. */
  readonly leavers = new Map<PeerId, Progress>()
  /** On the leader, the index of the first entry of its term. */
  termStart = 0
  /** The node to which the leader is handing over. Null on any other node. */
  transferee: PeerId | null = null
  uncommittedBytes = 0
  readonly reads: Reads
  readonly log: Log
  readonly writes: Writes
  /** Messages that can be sent immediately. */
  messages: Array<Envelope> = []
  settledReads: Array<Read> = []
  /** Whether a snapshot is waiting to be output to the state machine. */
  restoring = false
  hasForked = false
  onIgnored: ((from: PeerId, message: Message, why: Ignoring) => void) | null = null

  constructor(readonly self: PeerId, readonly options: Options, stored: Stored, public random: Random) {
    this.log = new Log(stored)
    this.writes = new Writes(stored.hardState, this.log)
    this.reads = new Reads(options.readsMax)
    this.term = stored.hardState.term
    this.vote = stored.hardState.vote
    this.handed = stored.snapshot.index
    this.commit = Math.max(this.handed, Math.min(stored.hardState.commit, this.log.lastIndex))
    this.restoring = this.handed > 0
    this.resetTimers()
  }

  /** On the leader, all nodes that it replicates to. */
  *others(): Generator<readonly [PeerId, Progress]> {
    for (const one of this.progress) if (one[0] !== this.self) yield one
    yield* this.leavers
  }

  resetTimers(): void {
    this.electionElapsed = 0
    this.heartbeatElapsed = 0
    const [chance, next] = nextInt(this.random, this.options.electionTicks)
    this.random = next
    this.electionTimeout = this.options.electionTicks + chance
  }

  send(to: PeerId, message: Message, needs: Needs): void {
    const ready = needs === "nothing" || (needs === "term"
      ? this.writes.term >= message.term
      : this.writes.isSettled(this.log.lastIndex))
    if (ready) this.messages.push({ to, message })
    else this.writes.defer({ to, message })
  }

  /** Becomes a follower in this or a later term, and discards any leader or candidate state. */
  becomeFollower(term: number, leader: PeerId | null): void {
    if (term > this.term) this.enter(term, null)
    for (const { from, id } of this.reads.drop()) if (from === null) this.settledReads.push({ _tag: "lost", id })
    this.role = "follower"
    this.leader = leader
    this.transferee = null
    this.votes.clear()
    this.progress.clear()
    this.leavers.clear()
    this.resetTimers()
  }

  /** Sets the term and the vote together. Both are persisted before any message reveals them. */
  enter(term: number, vote: PeerId | null): void {
    this.term = term
    this.voteFor(vote)
  }

  voteFor(vote: PeerId | null): void {
    this.vote = vote
    this.writes.hardStateChanged()
  }

  commitTo(index: number): void {
    if (index <= this.commit) return
    if (index > this.log.lastIndex) {
      throw new Error(`commit index ${index} is beyond the log's end, ${this.log.lastIndex}`)
    }
    // Persist the commit of a configuration, because the node reports its membership and must still know it after a
    // restart.
    if (this.commit < this.log.configurationIndex && this.log.configurationIndex <= index) {
      this.writes.hardStateChanged()
    }
    this.commit = index
  }
}
