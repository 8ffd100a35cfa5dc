/**
 * One node of a Raft cluster, without I/O. Ticks, messages, proposals and reads go in, and things to write, send, apply
 * and answer come out. It is deterministic: the same calls give the same outputs. The algorithm follows Ongaro &
 * Ousterhout, "In Search of an Understandable Consensus Algorithm", and Ongaro's dissertation, "Consensus: Bridging
 * Theory and Practice".
 *
 * The driver calls any number of input methods and then `take`; more inputs per call give larger batches. It persists
 * `write`, then sends that write's messages and calls `persisted`. It handles the rest of the output immediately. Work
 * lost in a crash is harmless, as long as writes reach the disk in order.
 */
import type { PeerId } from "../../protocol/Ids.ts"
import type { Random } from "../data/Random.ts"
import { type Configuration, isVoter } from "./Configuration.ts"
import type { ChangeRefusal, ChangeRequest } from "./ConfigurationChange.ts"
import { Core, type Ignoring, type Role } from "./Core.ts"
import * as Election from "./Election.ts"
import type { Stored } from "./Entry.ts"
import * as Fork from "./Fork.ts"
import * as Leader from "./Leader.ts"
import { replicate } from "./Leader.ts"
import type { Message } from "./Message.ts"
import { defaults, type Options } from "./Options.ts"
import type { Output } from "./Output.ts"
import type { Progress } from "./Progress.ts"
import { contradiction, receive } from "./Receive.ts"

export type Refusal =
  | { readonly reason: "not-leader"; readonly leader: PeerId | null }
  /** Leadership is being handed over. */
  | { readonly reason: "transferring" }
  | { readonly reason: "too-large" }
  /** Too many entries are uncommitted, or not yet compacted. */
  | { readonly reason: "uncommitted-full" | "log-full" }
  | { readonly reason: "too-many-reads" }
  /** A new leader changes no configuration before it has committed an entry of its term. */
  | { readonly reason: "not-established" }
  /** The previous configuration change is not yet committed. */
  | { readonly reason: "change-pending" }
  | { readonly reason: ChangeRefusal }
  | { readonly reason: "not-voter" }

export type Proposed =
  /**
   * Appended to the leader's log. It succeeds if the entry committed at this index has this term, and fails otherwise.
   */
  | { readonly _tag: "accepted"; readonly index: number; readonly term: number }
  | Refusal & { readonly _tag: "refused" }

export type Asked = { readonly _tag: "accepted" } | Refusal & { readonly _tag: "refused" }

export type Follower = Readonly<Pick<Progress, "mode" | "match" | "next" | "active">>

const accepted: Asked = { _tag: "accepted" }
const refused = <R extends Refusal>(refusal: R): R & { readonly _tag: "refused" } => ({ _tag: "refused", ...refusal })
const none: ReadonlyArray<never> = []

export class Raft {
  private readonly core: Core

  /**
   * `stored` is the state loaded from disk, or `fresh` for a new node. `random` randomises timeouts and must differ
   * between nodes.
   */
  constructor(self: PeerId, stored: Stored, random: Random, options: Options = defaults) {
    this.core = new Core(self, options, stored, random)
  }

  get self(): PeerId {
    return this.core.self
  }

  get role(): Role {
    return this.core.role
  }

  get term(): number {
    return this.core.term
  }

  /** The node that this one has voted for in the current term. */
  get vote(): PeerId | null {
    return this.core.vote
  }

  /** The election timer, in ticks. It is meaningless on a leader. */
  get timer(): { readonly elapsed: number; readonly timeout: number } {
    return { elapsed: this.core.electionElapsed, timeout: this.core.electionTimeout }
  }

  /**
   * The factor by which this node stretches its election timeouts, for a slow network. Heartbeats keep their rate, so
   * nodes may differ in it, and it may change at any time.
   * @default 1
   */
  get stretch(): number {
    return this.core.stretch
  }

  set stretch(factor: number) {
    if (!(factor >= 1 && factor < Infinity)) {
      throw new RangeError(`stretch must be finite and at least 1, not ${factor}`)
    }
    this.core.stretch = factor
  }

  /** The current leader, which may be this node. */
  get leader(): PeerId | null {
    return this.core.leader
  }

  get commit(): number {
    return this.core.commit
  }

  /** The commit index as stored on disk. */
  get keptCommit(): number {
    return this.core.writes.commit
  }

  /** Whether a leader's log could not be reconciled with this one, which must then be replaced. */
  get hasForked(): boolean {
    return this.core.hasForked
  }

  get firstIndex(): number {
    return this.core.log.firstIndex
  }

  get lastIndex(): number {
    return this.core.log.lastIndex
  }

  /** The size of the current snapshot. */
  get snapshotBytes(): number {
    return this.core.log.snapshot.data.length
  }

  /** The latest configuration in the log. */
  get configuration(): Configuration {
    return this.core.log.configuration
  }

  /** The latest configuration up to `keptCommit` and the index of its entry, or null if none is known. */
  get keptConfiguration(): { readonly index: number; readonly configuration: Configuration } | null {
    return this.core.log.configurationUpTo(this.keptCommit)
  }

  /** The index of the latest configuration's entry. It is committed once `commit` reaches it. */
  get configurationIndex(): number {
    return this.core.log.configurationIndex
  }

  /**
   * Whether this node leads and has committed an entry of its own term, and with it all earlier committed entries
   * (5.4.2).
   */
  get isEstablished(): boolean {
    return this.core.role === "leader" && Leader.isEstablished(this.core)
  }

  /** The state that will be on disk once all writes complete. */
  get stored(): Stored {
    const { commit, log, term, vote } = this.core
    return { hardState: { term, vote, commit }, snapshot: log.snapshot, entries: log.sinceSnapshot }
  }

  /** Undefined if the entry does not exist yet or has been compacted. */
  termAt(index: number): number | undefined {
    return this.core.log.term(index)
  }

  /** On the leader, the progress of each member, including itself. */
  get followers(): ReadonlyMap<PeerId, Follower> {
    return this.core.progress
  }

  /** Calls `listener` for each valid message that is not acted on. It replaces the previous listener. */
  watchIgnored(listener: (from: PeerId, message: Message, why: Ignoring) => void): void {
    this.core.onIgnored = listener
  }

  // ------------------------------------------------------------------------------------------------------- inputs

  /** Advances time by one tick. The driver chooses the tick's length, which must be the same on all nodes. */
  tick(): void {
    if (this.core.role === "leader") Leader.tick(this.core)
    else Election.tick(this.core)
  }

  /** Handles a message and returns null. If no correct peer could have sent it, ignores it and returns the reason. */
  receive(from: PeerId, message: Message): string | null {
    const wrong = contradiction(this.core, message)
    if (wrong !== null) return wrong
    if (Fork.isFork(this.core, message)) return Fork.onFork(this.core, message)
    receive(this.core, from, message)
    return null
  }

  /** Reports that this write and all earlier ones are on disk. */
  persisted(number: number): void {
    this.core.writes.done(number)
    Election.onPersisted(this.core)
    if (this.core.role === "leader") Leader.onPersisted(this.core)
  }

  /**
   * Reports a broken link, so recent messages to the peer may be lost. If the peer was the leader, starts an election
   * at once.
   */
  linkEnded(peer: PeerId): void {
    const { core } = this
    if (core.leader === peer && peer !== core.self) Election.preCampaign(core)
    const progress = core.progress.get(peer) ?? core.leavers.get(peer)
    if (progress === undefined) return
    progress.probe()
    progress.active = false
    progress.paused = true
  }

  /** Starts an election now, as if the election timeout had expired. */
  campaign(): void {
    if (this.core.role !== "leader") Election.preCampaign(this.core)
  }

  /** Proposes a command for the state machine. Do not modify the bytes afterwards. */
  propose(data: Uint8Array): Proposed {
    const { core } = this
    const { log, options, role, term } = core
    if (role !== "leader") return refused({ reason: "not-leader", leader: core.leader })
    if (core.transferee !== null) return refused({ reason: "transferring" })
    if (data.length > options.commandBytesMax) return refused({ reason: "too-large" })
    if (core.uncommittedBytes + data.length > options.uncommittedBytesMax) {
      return refused({ reason: "uncommitted-full" })
    }
    if (this.isLogFull) return refused({ reason: "log-full" })
    const index = log.lastIndex + 1
    Leader.append(core, { _tag: "command", index, term, data })
    return { _tag: "accepted", index, term }
  }

  /**
   * Proposes a membership change, following section 6 of the paper and 4.1 of the dissertation, with its later
   * correction.
   */
  change(request: ChangeRequest): Proposed {
    const { core } = this
    if (core.role !== "leader") return refused({ reason: "not-leader", leader: core.leader })
    if (core.transferee !== null) return refused({ reason: "transferring" })
    if (!Leader.isEstablished(core)) return refused({ reason: "not-established" })
    if (core.log.configurationIndex > core.commit) return refused({ reason: "change-pending" })
    if (this.isLogFull) return refused({ reason: "log-full" })
    const reason = Leader.configure(core, request)
    return reason === null
      ? { _tag: "accepted", index: core.log.lastIndex, term: core.term }
      : refused({ reason })
  }

  /**
   * Requests a linearizable read (6.4). `Output.reads` reports the index at which the state machine may answer it. On a
   * follower the request or response may be lost. `id` must never be reused by this node, even after a restart.
   */
  read(id: number): Asked {
    const { core } = this
    if (core.role === "leader") {
      return core.reads.ask({ from: null, id }) ? accepted : refused({ reason: "too-many-reads" })
    }
    if (core.leader === null) return refused({ reason: "not-leader", leader: null })
    core.send(core.leader, { _tag: "read", term: core.term, id }, "term")
    return accepted
  }

  /**
   * Transfers leadership to a voter (3.10). Proposals are refused until that completes or an election timeout passes.
   */
  transfer(to: PeerId): Asked {
    const { core } = this
    if (core.role !== "leader") return refused({ reason: "not-leader", leader: core.leader })
    if (to === core.self || !isVoter(core.log.configuration, to)) return refused({ reason: "not-voter" })
    if (core.transferee !== null) return refused({ reason: "transferring" })
    core.transferee = to
    core.electionElapsed = 0
    Leader.settleTransfer(core, to)
    return accepted
  }

  /** Replaces the entries up to `index` with `data`, the state machine's state after applying them (section 7). */
  compact(index: number, data: Uint8Array): void {
    const { core } = this
    if (index <= core.log.snapshot.index) return
    if (index > core.handed) {
      throw new Error(`cannot compact to entry ${index}: only entries up to ${core.handed} have been applied`)
    }
    core.writes.compacted(core.log.compact(index, data, Leader.kept(core, index)))
  }

  /** Reports that the snapshot transfer to this follower is making progress. */
  snapshotGoesOn(to: PeerId): void {
    const progress = this.core.progress.get(to)
    if (progress !== undefined) progress.snapshotTicks = 0
  }

  /** Reports that the snapshot could not be sent to this follower. */
  snapshotFailed(to: PeerId): void {
    const progress = this.core.progress.get(to)
    if (progress?.mode !== "snapshot") return
    progress.probe()
    progress.paused = true
  }

  // ------------------------------------------------------------------------------------------------------- output

  /** Returns the output produced by all inputs since the last call. */
  take(): Output {
    const { core } = this
    if (core.role === "leader") {
      Leader.beginReads(core)
      replicate(core)
    }
    const { commit, messages, settledReads, term, vote } = core
    const write = core.writes.take({ term, vote, commit }, core.log)
    if (messages.length > 0) core.messages = []
    if (settledReads.length > 0) core.settledReads = []
    const restore = this.takeRestored()
    const until = core.restoring ? core.handed : Math.min(core.commit, core.writes.lastIndex)
    const committed = until > core.handed
      ? core.log.slice(core.handed + 1, core.options.committedEntriesMax, core.options.committedBytesMax, until)
      : none
    core.handed += committed.length
    return { write, messages, restore, committed, reads: settledReads, more: core.handed < until }
  }

  private takeRestored(): Output["restore"] {
    const { core } = this
    const { snapshot } = core.log
    if (!core.restoring || core.writes.snapshotIndex < snapshot.index) return null
    core.restoring = false
    core.handed = snapshot.index
    return snapshot
  }

  private get isLogFull(): boolean {
    const { log, options } = this.core
    return log.lastIndex + 1 - log.firstIndex >= options.logEntriesMax
  }
}
