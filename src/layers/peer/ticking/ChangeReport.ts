/** The log line for a room's change of rules. */
import { Effect } from "effect"
import { describe } from "../../../core/host/RulesId.ts"
import { isUnused } from "../../../core/replication/updates/Namesakes.ts"
import { closedRooms } from "../../../core/replication/updates/Rollout.ts"
import type { Change } from "../../../games/Change.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"

export const report = (change: Change, rules: RulesId, replay: string | null): Effect.Effect<void> => {
  const { _tag, from, old: { nextSeat, room } } = change
  // A restored room needs no change.
  if (_tag === "updated" && from === rules) return Effect.void
  const line = change._tag === "stranded" && from.version > rules.version
    ? Effect.logWarning(`${change.problem} ${closedRooms(from.version)}`)
    : change._tag === "stranded"
    ? Effect.logError(
      `${change.problem} The room is suspended until you deploy ${
        from.version === rules.version
          ? "rules that fit it, or a new version with a migration"
          : "corrected rules"
      }.`
    )
    : _tag === "updated"
    ? Effect.logInfo(from.version === rules.version ? "room continues with edited rules" : "room migrated")
    : _tag === "undone"
    ? isUnused(change.old)
      ? Effect.logInfo("unused room continues with the earlier version")
      : Effect.logWarning("room returned to its state from before the update")
    : nextSeat > 1
    ? Effect.logWarning("room set aside, because the undone version had opened it")
    : Effect.logInfo("unused room closed, because the rules have changed")
  return Effect.annotateLogs(line, {
    room,
    from: describe(from),
    to: describe(rules),
    ...(replay !== null && { replay })
  })
}
