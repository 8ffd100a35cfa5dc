/** Decides whether a node lets waiting clients ping rarely. `Pings` has the clients' side. */
import { defaults } from "../../election/health/Timeouts.ts"
import type { AnyRules } from "../../room/Rules.ts"
import { mayIdle } from "../../room/Stepless.ts"
import { pingEveryMs, type Resting } from "./Pings.ts"

const restMsMax = 3_000

/**
 * In a match, a rest delays the news that a player is absent, so it stays well below `keptMs`, the time for which an absent
 * player keeps the seat. An operator who changes `freezeAfterMs` has asked for an exact time.
 */
export const restingOf = (game: AnyRules, freezeAfterMs: number, keptMs: number): Resting | null => {
  if (!mayIdle(game)) return null
  if (game.match === undefined) return { restMs: restMsMax, pauses: false }
  const restMs = Math.min(restMsMax, Math.floor(keptMs / 4 / pingEveryMs) * pingEveryMs)
  const isOffered = restMs > 0 && freezeAfterMs === defaults.freezeAfterMs
  return isOffered ? { restMs, pauses: game.match.pauseWhenAway !== false } : null
}
