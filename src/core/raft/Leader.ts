/**
 * The leader's role: it appends entries, replicates them and commits those that a quorum has (Raft paper, 5.3, 5.4.2,
 * section 6).
 */
import type { PeerId } from "../../protocol/Ids.ts"
import { isJoint, isVoter } from "./Configuration.ts"
import * as ConfigurationChange from "./ConfigurationChange.ts"
import type { Core } from "./Core.ts"
import { type Entry, sizeOf } from "./Entry.ts"
import { checksumOf } from "./Fork.ts"
import { follow, type Progress } from "./Progress.ts"
import { reached, verdict } from "./Quorum.ts"

// -------------------------------------------------------------------- replication (dissertation, 10.2.1)

/** Sends each follower what it lacks, as far as the windows allow. */
export const replicate = (core: Core): void => {
  for (const [to, progress] of core.others()) {
    // The loop ends when the window is full, or after one probe.
    while (sendAppend(core, to, progress));
  }
}

/** Sends at most one append. Returns whether more may follow. */
const sendAppend = (core: Core, to: PeerId, progress: Progress): boolean => {
  const { commit, log, options, term } = core
  if (progress.mode === "snapshot" || (progress.mode === "probe" && progress.paused)) return false
  const full = progress.mode === "replicate" && progress.inFlight.isFull
  const lacks = progress.next <= log.lastIndex && !full
  const news = progress.mode === "replicate" && progress.toldCommit < commit && !full
  if (!lacks && !news && !progress.due) return false
  const prevIndex = progress.next - 1
  const prevTerm = log.term(prevIndex)
  if (prevTerm === undefined) {
    sendSnapshot(core, to, progress)
    return false
  }
  const entries = lacks ? log.slice(progress.next, options.appendEntriesMax, options.appendBytesMax) : []
  let bytes = 0
  for (const entry of entries) bytes += sizeOf(entry)
  const previous = progress.mode === "probe" ? log.entry(prevIndex) : undefined
  const probe = previous && { prevChecksum: checksumOf(previous) }
  // Sent in parallel with the leader's own write, which counts towards the quorum only once it completes.
  core.send(to, { _tag: "append", term, prevIndex, prevTerm, entries, commit, ...probe }, "nothing")
  progress.sent(prevIndex + entries.length, entries.length, bytes)
  progress.toldCommit = Math.max(progress.toldCommit, Math.min(commit, prevIndex + entries.length))
  return progress.mode === "replicate" && entries.length > 0
}

/** Sends the snapshot if the follower is responding. */
const sendSnapshot = (core: Core, to: PeerId, progress: Progress): void => {
  const { snapshot } = core.log
  progress.due = false
  // Send only a snapshot that is already on this node's disk.
  if (!progress.active || core.writes.snapshotIndex < snapshot.index) return
  core.send(to, { _tag: "snapshot", term: core.term, snapshot }, "nothing")
  progress.sendsSnapshot(snapshot.index)
}

/** The follower is alive, so retry: earlier appends or probes may have been lost. */
export const onHeartbeatAnswer = (core: Core, progress: Progress, round: number): void => {
  progress.round = Math.max(progress.round, round)
  progress.paused = false
  if (progress.mode === "probe" || progress.match < core.log.lastIndex) progress.due = true
}

// -------------------------------------------------------------------- leading

export const becomeLeader = (core: Core): void => {
  core.role = "leader"
  core.leader = core.self
  core.transferee = null
  core.unheardTimeouts = 0
  core.votes.clear()
  core.resetTimers()
  core.progress.clear()
  core.leavers.clear()
  follow(core.progress, core.log.configuration, core.log.lastIndex + 1, core.options)
  core.uncommittedBytes = 0
  for (let index = core.commit + 1; index <= core.log.lastIndex; index++) {
    core.uncommittedBytes += sizeOf(core.log.entry(index)!)
  }
  core.termStart = core.log.lastIndex + 1
  // Entries of older terms are committed only by a later entry of this term, and the next proposal may be a long way
  // off (5.4.2, section 8).
  append(core, { _tag: "empty", index: core.termStart, term: core.term })
  sendHeartbeats(core)
}

/** Appends an entry to the leader's log. `replicate` sends it. */
export const append = (core: Core, entry: Entry): void => {
  core.log.append([entry])
  core.uncommittedBytes += sizeOf(entry)
}

/**
 * Whether an entry of the leader's own term is committed. Until then it does not know the commit index (5.4.2 and 6.4).
 */
export const isEstablished = (core: Core): boolean => core.commit >= core.termStart

export const tick = (core: Core): void => {
  core.electionElapsed += 1 / core.stretch
  if (core.electionElapsed >= core.options.electionTicks) {
    core.electionElapsed = 0
    core.transferee = null
    if (isCutOff(core)) return core.becomeFollower(core.term, null)
    if (isOut(core)) return core.becomeFollower(core.term, null)
  }
  for (const [, progress] of core.others()) {
    const { mode, next } = progress
    if (mode === "snapshot" && ++progress.snapshotTicks >= core.options.snapshotTicks) progress.probe(next)
  }
  if (core.log.configurationIndex <= core.commit) {
    for (const [id, progress] of core.leavers) {
      if (++progress.outTicks > core.options.electionTicks * core.stretch) core.leavers.delete(id)
    }
  }
  if (++core.heartbeatElapsed < core.options.heartbeatTicks) return
  core.heartbeatElapsed = 0
  sendHeartbeats(core)
}

/** Whether a quorum has responded since the last check (dissertation, 6.2). */
const isHeard = (core: Core): boolean => {
  const heard = verdict(
    core.log.configuration,
    (voter) => voter === core.self || core.progress.get(voter)?.active === true
  )
  for (const progress of core.progress.values()) progress.counted()
  return heard === "won"
}

/**
 * On a slow network, a lost packet holds up a stream until it is resent, which can take longer than several round trips.
 * The leader then waits for this many unstretched timeouts. Stepping down later never affects safety.
 */
const retransmitTimeouts = 6

const isCutOff = (core: Core): boolean => {
  core.unheardTimeouts = isHeard(core) ? 0 : core.unheardTimeouts + core.stretch
  return core.unheardTimeouts >= (core.stretch === 1 ? 1 : retransmitTimeouts)
}

const sendHeartbeats = (core: Core): void => {
  for (const [to, progress] of core.others()) {
    // Beyond `match`, the follower may have different entries.
    const commit = Math.min(core.commit, progress.match)
    core.send(to, { _tag: "heartbeat", term: core.term, commit, round: core.reads.newest }, "nothing")
  }
}

/** Starts a round of reads if some are waiting and no round is in progress. */
export const beginReads = (core: Core): void => {
  if (!isEstablished(core) || !core.reads.begin(core.commit)) return
  sendHeartbeats(core)
  confirmReads(core)
}

/** Answers the reads for which a quorum has since confirmed that this node still leads (6.4). */
export const confirmReads = (core: Core): void => {
  const { reads } = core
  if (!reads.isUnderWay) return
  const round = reached(
    core.log.configuration,
    (voter) => voter === core.self ? reads.newest : core.progress.get(voter)?.round ?? 0
  )
  const { index, reads: confirmed } = reads.confirmed(round)
  for (const { from, id } of confirmed) {
    if (from === null) core.settledReads.push({ _tag: "ready", id, index })
    else core.send(from, { _tag: "read-answer", term: core.term, id, index }, "nothing")
  }
}

/** Counts the entries on the leader's own disk towards the quorum. */
export const onPersisted = (core: Core): void => {
  const own = core.progress.get(core.self)
  if (own !== undefined) own.match = Math.max(own.match, core.writes.lastIndex)
  advance(core)
}

/**
 * Commits the last entry that a quorum has if it is from this term. An older one could still be overwritten (5.4.2,
 * figure 8).
 */
export const advance = (core: Core): void => {
  const { log } = core
  const index = reached(log.configuration, (voter) => core.progress.get(voter)?.match ?? 0)
  if (index <= core.commit || log.term(index) !== core.term) return
  for (let at = core.commit + 1; at <= index; at++) core.uncommittedBytes -= sizeOf(log.entry(at)!)
  core.commitTo(index)
  settleConfiguration(core)
}

/** Acts on a committed configuration: leaves a joint one, or steps down if the leader is no longer a voter. */
const settleConfiguration = (core: Core): void => {
  const { configuration, configurationIndex } = core.log
  if (configurationIndex > core.commit || !isEstablished(core)) return
  if (isJoint(configuration)) {
    if (configuration.autoLeave) configure(core, { _tag: "leave-joint" })
  } else if (isOut(core) && core.transferee === null) {
    // Announce the commit and transfer leadership, so that the successor need not wait for a timeout (4.2.2).
    replicate(core)
    const matchOf = (voter: PeerId): number => core.progress.get(voter)?.match ?? 0
    const successor = configuration.voters.reduce((best, voter) => matchOf(voter) > matchOf(best) ? voter : best)
    core.transferee = successor
    core.electionElapsed = 0
    settleTransfer(core, successor)
  }
}

/** Whether this leader's own removal is committed. */
const isOut = ({ commit, log, self }: Core): boolean =>
  log.configurationIndex <= commit && !isVoter(log.configuration, self)

/** Appends the changed configuration, which takes effect immediately. */
export const configure = (
  core: Core,
  request: ConfigurationChange.ChangeRequest
): ConfigurationChange.ChangeRefusal | null => {
  const changed = ConfigurationChange.apply(core.log.configuration, request)
  if (changed._tag === "refused") return changed.reason
  const { configuration } = changed
  const index = core.log.lastIndex + 1
  append(core, { _tag: "configuration", index, term: core.term, configuration })
  const before = [...core.progress]
  follow(core.progress, configuration, index, core.options)
  for (const [id, progress] of before) if (id !== core.self && !core.progress.has(id)) core.leavers.set(id, progress)
  for (const id of core.progress.keys()) core.leavers.delete(id)
  // With fewer voters, the confirmations already received may complete a round of reads.
  confirmReads(core)
  return null
}

/** Transfers leadership if the target has the whole log (3.10). */
export const settleTransfer = (core: Core, to: PeerId): void => {
  if (core.progress.get(to)?.match !== core.log.lastIndex) return
  core.send(to, { _tag: "time-out-now", term: core.term }, "nothing")
  if (isOut(core)) core.becomeFollower(core.term, null)
}

/**
 * How many entries up to `index` to keep when compacting. As far as memory allows, it keeps those that a live follower
 * lacks, so that the follower does not need one snapshot after another.
 */
export const kept = ({ log, options, progress, role }: Core, index: number): number => {
  let from = index - options.trailingEntries
  if (role === "leader") {
    for (const follower of progress.values()) if (follower.isThere) from = Math.min(from, follower.reaches)
  }
  from = Math.max(from, index - options.catchUpEntriesMax, log.firstIndex - 1)
  let at = index
  for (let bytes = 0; at > from; at--) {
    bytes += sizeOf(log.entry(at)!)
    if (bytes > options.catchUpBytesMax) break
  }
  return index - at
}
