/**
 * The Raft core of one node together with its proposals, reads and snapshot transfers. Synchronous. Inputs go straight
 * into the core, and a turn collects their output, so that everything since the last turn is batched into one append
 * and one write.
 */
import type { Random } from "../../../core/data/Random.ts"
import type { Change } from "../../../core/raft/ConfigurationChange.ts"
import type { Stored } from "../../../core/raft/Entry.ts"
import type { Envelope, Write } from "../../../core/raft/Output.ts"
import { Raft } from "../../../core/raft/Raft.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { proposalsMax, type RaftMessage } from "../../../protocol/Raft.ts"
import type { Leadership, RaftLogError } from "../../../services/consensus/RaftLog.ts"
import type { StateMachineService } from "../../../services/consensus/StateMachine.ts"
import { Applied, decodeState, type Notes } from "./Applied.ts"
import * as Command from "./Command.ts"
import { CommitNotices } from "./CommitNotices.ts"
import { CommittedWindow } from "./CommittedWindow.ts"
import { Conditions } from "./Conditions.ts"
import { type Proposal, ProposalWindow } from "./ProposalWindow.ts"
import type { Options } from "./RaftLogOptions.ts"
import { fromWire, toWire } from "./RaftWire.ts"
import { ReadWindow } from "./ReadWindow.ts"
import { SnapshotReceiving, SnapshotSending } from "./SnapshotTransfer.ts"

/** Maximum membership changes and transfers waiting on one node. */
const conditionsMax = 64
/** Maximum command bytes in one message to the leader. */
const forwardedBytesMax = 64 * 1024

/** A follower that lags by at most this many entries counts as caught up. */
const lagMax = 256

/** Callbacks to the code that drives the node. */
export interface Owner {
  /** Requests a turn. */
  readonly wake: () => void
  readonly leadership: (leadership: Leadership) => void
  /** Returns 16 unique characters. */
  readonly makeNonce: () => string
  /** Receives the notes that leaders append to the log. */
  readonly notes?: Notes | undefined
  /** Called after each turn, when any of the node's state may have changed. */
  readonly turned?: (() => void) | undefined
}

export class RaftNode {
  readonly raft: Raft
  readonly proposals: ProposalWindow
  readonly reads: ReadWindow
  readonly committed: CommittedWindow
  readonly conditions = new Conditions(conditionsMax)
  readonly applied: Applied
  /** Messages waiting to be sent. */
  outgoing: Array<{ readonly to: PeerId; readonly message: RaftMessage }> = []
  /** Writes waiting to be stored. */
  writes: Array<Write> = []
  private readonly linked = new Set<PeerId>()
  private readonly notices = new CommitNotices()
  private readonly sending: SnapshotSending
  private readonly receiving = new SnapshotReceiving()
  /** Proposals that the leader had no room for. They are resent on the next tick. */
  private declined: Array<number> = []
  private leadership: Leadership
  private lastSnapshot: number
  /** Whether the next snapshot to be written may replace data that was deleted for good. */
  private scrubs = false
  private readonly machine: StateMachineService

  constructor(
    self: PeerId,
    stored: Stored,
    random: Random,
    firstReadId: number,
    machine: StateMachineService,
    private readonly options: Options,
    private readonly owner: Owner
  ) {
    this.raft = new Raft(self, stored, random, options.core)
    this.sending = new SnapshotSending((to, message) => this.outgoing.push({ to, message }), options.resendTicks)
    this.leadership = { term: this.raft.term, leader: null }
    this.lastSnapshot = stored.snapshot.index
    this.proposals = new ProposalWindow({ ...options, makeNonce: owner.makeNonce })
    this.reads = new ReadWindow(firstReadId, { ...options, askAgainTicks: 2 * options.core.electionTicks })
    this.committed = new CommittedWindow(options.committedMax, options.committedBytesMax)
    this.machine = machine
    this.applied = new Applied(machine, options.sessions, this.proposals, this.committed, owner.notes)
  }

  tick(): void {
    for (const notice of this.notices.tick()) this.post(notice)
    this.raft.tick()
    this.proposals.tick()
    this.reads.tick()
    this.conditions.tick()
    this.sending.tick()
    if (this.declined.length > 0) {
      this.proposals.declined(this.declined)
      this.declined = []
    }
    this.owner.wake()
  }

  linkUp(peer: PeerId): void {
    this.linked.add(peer)
    this.owner.wake()
  }

  linkDown(peer: PeerId): void {
    this.linked.delete(peer)
    this.sending.forget(peer)
    this.receiving.forget(peer)
    this.raft.snapshotFailed(peer)
    // Requests in flight may be lost, even if the peer remains leader.
    if (this.raft.leader === peer) this.sendAgain()
    this.raft.linkEnded(peer)
    this.owner.wake()
  }

  /** Call after a reconnection to the same process: messages in flight may be lost. */
  linkRenewed(peer: PeerId): void {
    if (this.raft.leader === peer) this.sendAgain()
    this.owner.wake()
  }

  /** Returns null, or the reason why the message is invalid. */
  receive(from: PeerId, message: RaftMessage): string | null {
    this.owner.wake()
    const notice = message._tag === "proposals" || message._tag === "read" ? this.notices.requested(from) : undefined
    if (notice !== undefined) this.post(notice)
    switch (message._tag) {
      case "snapshot-part": {
        const { index, of, offset } = message
        const { received, whole } = this.receiving.take(from, message)
        this.outgoing.push({ to: from, message: { _tag: "snapshot-received", index, of, offset, received } })
        if (whole === null) return null
        if (decodeState(whole.snapshot.data) === null) return "an undecodable snapshot"
        return this.raft.receive(from, whole)
      }
      case "snapshot-received":
        if (this.sending.answered(from, message)) this.raft.snapshotGoesOn(from)
        return null
      case "proposals":
        return this.proposed(from, message.commands)
      case "declined":
        if (this.declined.length + message.numbers.length <= this.options.windowMax + 1) {
          this.declined.push(...message.numbers)
        }
        return null
      default:
        return this.raft.receive(from, fromWire(message))
    }
  }

  persisted(number: number): void {
    this.raft.persisted(number)
    this.owner.wake()
  }

  post({ message, to }: Envelope): void {
    if (message._tag !== "snapshot") this.outgoing.push({ to, message: toWire(message) })
    else if (this.linked.has(to)) this.sending.begin(to, message)
    else this.raft.snapshotFailed(to)
  }

  fail(error: RaftLogError): void {
    this.proposals.fail(error)
    this.reads.fail(error)
    this.conditions.fail(error)
    this.committed.end(error)
  }

  /** Afterwards, the caller must send `outgoing` and store `writes`. */
  turn(): void {
    const { applied, raft, reads } = this
    this.followLeadership()
    this.propose()
    reads.ask((id) => raft.read(id)._tag === "accepted")
    const output = raft.take()
    if (output.write !== null) this.store(output.write)
    for (const envelope of output.messages) if (!this.notices.holds(envelope)) this.post(envelope)
    if (output.restore !== null) {
      applied.restore(output.restore)
      this.lastSnapshot = output.restore.index
    }
    for (const entry of output.committed) applied.apply(entry)
    for (const read of output.reads) reads.settled(read)
    reads.answer(applied.index)
    this.committed.flush()
    this.compact()
    this.conditions.look()
    this.followLeadership()
    if (output.more) this.owner.wake()
    this.owner.turned?.()
  }

  /** Leader only: adds or removes one member. Returns false if that is not possible now. */
  change(change: Change): boolean {
    const changed = this.raft.change({ _tag: "simple", changes: [change] })._tag === "accepted"
    if (changed) this.owner.wake()
    return changed
  }

  /** Leader only: starts to transfer the leadership. */
  transfer(to: PeerId): void {
    this.raft.transfer(to)
    this.owner.wake()
  }

  /** Leader only: transfers the leadership to the voter that has stored the most, if one has caught up. */
  resign(): void {
    const { configuration: { voters }, followers, self } = this.raft
    const [best] = voters.filter((voter) => voter !== self && this.hasCaughtUp(voter))
      .sort((a, b) => followers.get(b)!.match - followers.get(a)!.match)
    if (best !== undefined) this.transfer(best)
  }

  /** Starts an election immediately. */
  campaign(): void {
    this.raft.campaign()
    this.owner.wake()
  }

  /** Leader only: whether a follower is close enough to the end of the log. */
  hasCaughtUp(peer: PeerId): boolean {
    const follower = this.raft.followers.get(peer)
    return follower?.mode === "replicate" && follower.match + lagMax >= this.raft.lastIndex
  }

  /** Leader only: appends a note, which every node passes to its `notes`. Returns false if that is not possible now. */
  note(body: Uint8Array): boolean {
    const noted = this.raft.propose(Command.note(body))._tag === "accepted"
    if (noted) this.owner.wake()
    return noted
  }

  /** A leader's snapshot may hide a deletion that this node has missed. */
  private store(write: Write): void {
    const scrubs = write.snapshot !== null && (this.scrubs || write.snapshot.index > this.lastSnapshot)
    this.writes.push({ ...write, ...(scrubs && { scrubs }) })
    if (scrubs) this.scrubs = false
  }

  private followLeadership(): void {
    const { leader, term } = this.raft
    if (leader === this.leadership.leader && term === this.leadership.term) return
    this.leadership = { term, leader }
    this.owner.leadership(this.leadership)
    if (leader !== this.raft.self) this.sending.clear()
    this.sendAgain()
    this.owner.wake()
  }

  private sendAgain(): void {
    this.declined = []
    this.proposals.sendAllAgain()
    this.reads.askAgain()
  }

  private propose(): void {
    const { leader, self } = this.raft
    if (leader === null) return
    const proposals = this.proposals.next()
    if (proposals.length === 0) return
    if (leader !== self) return this.forward(leader, proposals)
    let accepted = 0
    while (accepted < proposals.length && this.raft.propose(proposals[accepted]!.bytes)._tag === "accepted") accepted++
    this.proposals.sent(accepted)
  }

  private forward(leader: PeerId, proposals: ReadonlyArray<Proposal>): void {
    if (!this.linked.has(leader)) return
    let commands: Array<Uint8Array> = []
    let bytes = 0
    for (const proposal of proposals) {
      commands.push(proposal.bytes)
      bytes += proposal.bytes.length
      if (commands.length < proposalsMax && bytes < forwardedBytesMax && proposal !== proposals.at(-1)) continue
      this.outgoing.push({ to: leader, message: { _tag: "proposals", commands } })
      commands = []
      bytes = 0
    }
    this.proposals.sent(proposals.length)
  }

  /** Handles commands forwarded by a peer. */
  private proposed(from: PeerId, commands: ReadonlyArray<Uint8Array>): string | null {
    const numbers: Array<number> = []
    for (const bytes of commands) {
      const command = Command.parse(bytes)
      if (command === null || command._tag === "note") return "an invalid proposal"
      if (this.raft.propose(bytes)._tag === "accepted") continue
      numbers.push(command._tag === "open" ? 0 : command.number)
    }
    if (numbers.length > 0) this.outgoing.push({ to: from, message: { _tag: "declined", numbers } })
    return null
  }

  /** Waits until the log is as large as the state, which balances the cost of the two (dissertation, 5.1.2). */
  private compact(): void {
    const { applied, options, raft } = this
    const { bytes, index } = applied
    const entries = index - this.lastSnapshot
    const isLong = entries >= options.snapshotEvery || bytes >= options.snapshotEveryBytes
    const isDue = isLong && (bytes >= raft.snapshotBytes || entries >= options.core.logEntriesMax / 4)
    const isWanted = this.machine.wantsSnapshot()
    if (!isDue && !isWanted) return
    this.scrubs ||= isWanted || this.machine.hasDeleted()
    raft.compact(index, applied.snapshot())
    this.lastSnapshot = index
    this.owner.wake()
  }
}
