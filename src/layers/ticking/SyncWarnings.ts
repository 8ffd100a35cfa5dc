/** Warnings to the operator about logs that a sync waits for, or has given up on. */
import { Effect } from "effect"
import * as Sync from "../../core/sync/Sync.ts"
import { describe, isSame } from "../../core/updates/RulesId.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting } from "./Hosting.ts"

const ofRules = ({ config, deploying, rules }: HostContext): string | null => {
  const { hasRules, inForce, waitsFor } = deploying.status()
  if (hasRules || inForce === null) return null
  if (deploying.awaited(inForce).length > 0) {
    return `The game is waiting up to a minute for ${waitsFor.join(", ")}, because the match may have continued there.`
  }
  return inForce.version <= rules.version ?
    null :
    `The rooms run ${describe(inForce)}, but this node has ${describe(rules)}. `
    + `Start a node with that version or a later one. To undo the update instead, ${
      config.quorum ? "start this version on all voters, or " : ""
    }restart this node with --undo-version ${inForce.version}.`
}

const ofLogs = (block: Sync.Blocked | null): string | null =>
  block && `The game is waiting for ${block.missing.join(", ")}, because too many other members have lost their logs. `
    + `To continue anyway, stop ${block.toStop} of the other nodes, run "hostless recover" here, `
    + "and start them again."

/** Warns once if lost logs or the rooms' rules have blocked the sync for a while. */
export const reportBlock = (context: HostContext, mine: Hosting): Effect.Effect<void> => {
  if (mine.hasBegun || context.nowMs() - mine.sinceMs < Sync.patienceMs) return Effect.void
  const warning = ofLogs(Sync.blocked(mine.sync)) ?? (mine.sync.isWaiting ? ofRules(context) : null)
  return warning === null || warning === mine.reportedBlock
    ? Effect.void
    : Effect.logWarning(mine.reportedBlock = warning)
}

/** Warns if a host changes the rules without a node that it has waited for. */
export const reportUnread = (
  { config, deploying: { deploy, situation }, rules }: HostContext,
  mine: Hosting
): Effect.Effect<void> => {
  const inForce = config.quorum || !mine.sync.isWaiting ? null : situation().inForce
  const missing = inForce === null || isSame(inForce, rules) ? [] : deploy.missing(inForce)
  const names = missing.filter(({ untilMs }) => untilMs > mine.sinceMs).map(({ peerId }) => deploy.nameOf(peerId))
    .sort()
  return names.length === 0 ? Effect.void : Effect.logWarning(
    `The match continues without the log of ${names.join(", ")}. Any newer play in that log may be lost.`
  )
}
