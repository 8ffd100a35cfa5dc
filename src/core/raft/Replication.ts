/** Replicates the leader's log to its followers (Raft paper, 5.3; dissertation, 10.2.1). */
import type { PeerId } from "../../protocol/Ids.ts"
import type { Core } from "./Core.ts"
import { sizeOf } from "./Entry.ts"
import { checksumOf } from "./Fork.ts"
import type { Progress } from "./Progress.ts"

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
