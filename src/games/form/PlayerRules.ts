/** Derives from a definition how servers remember its players, and how they pair them. */
import type { AnyRules } from "../../core/room/Rules.ts"
import type { Form } from "./Form.ts"
import { effectSchema } from "./Plan.ts"

export const playerRulesOf = (form: Form): Pick<AnyRules, "queue" | "remembers"> => {
  const { leaderboards = {}, mergeSaved, queue, Saved, savedDefaults, savedMigrations = [], settle } = form
  const { botsAfterMs = null, gap = 100, gapPerSecond = 25, rated: isRated = false, teams = null } = queue ?? {}
  return {
    ...queue && { queue: { botsAfterMs, gap, gapPerSecond, isRated, ratedPerDay: queue.ratedPerDay ?? 3, teams } },
    ...(Saved !== undefined || isRated) && {
      remembers: {
        Saved: effectSchema(Saved),
        defaults: savedDefaults,
        migrations: savedMigrations,
        settle,
        merge: mergeSaved,
        leaderboards,
        isRated
      }
    }
  }
}
