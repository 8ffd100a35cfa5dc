/** Warnings to the operator about logs that a sync waits for, or has given up on. */
import { Effect } from "effect"
import * as ColdStart from "../../core/sync/ColdStart.ts"
import * as Sync from "../../core/sync/Sync.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting } from "./Hosting.ts"

/** Warns once per reign if lost or unread logs have blocked the sync for a while. */
export const reportBlock = ({ nowMs, update }: HostContext, mine: Hosting): Effect.Effect<void> => {
  const { answers, fetching, sinceMs } = mine.sync
  if (mine.hasReportedBlock || nowMs() - sinceMs < Sync.patienceMs) return Effect.void
  const unread = update.required(sinceMs, nowMs())
    .find(({ peerId }) => !answers.has(peerId) || peerId === fetching?.peer)
  const block = Sync.blocked(mine.sync)
  if (block === null && unread === undefined) return Effect.void
  mine.hasReportedBlock = true
  return Effect.logWarning(
    block === null ?
      `The game is waiting up to a minute for ${unread!.name}, because the match may have continued there.` :
      `The game is waiting for ${block.missing.join(", ")}, because too many other members have lost their logs. `
      + `To continue anyway, stop ${block.toStop} of the other nodes, run "hostless recover" here, `
      + "and start them again."
  )
}

/** Warns if the first sync after an update has given up on a node. Only the host that resumes play does. */
export const reportUnread = ({ update }: HostContext, { sync }: Hosting): Effect.Effect<void> => {
  const names = ColdStart.areRestored(sync.answers) ? update.unread((peer) => Sync.hasRead(sync, peer)) : []
  return names.length === 0 ? Effect.void : Effect.logWarning(
    `The match continues without the log of ${names.join(", ")}, after waiting for a minute. `
      + "Any newer play in that log may be lost."
  )
}
