/** Pings clients, and marks a player as absent while the client is silent. */
import { Effect, Schedule } from "effect"
import * as Timeouts from "../../core/health/Timeouts.ts"
import { Activity, idleMs, paced, tabIdleMs } from "../../services/Activity.ts"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import { organ } from "../../services/Organs.ts"
import { RestingClients } from "./RestingClients.ts"
import type { Screen } from "./Screen.ts"

/** How often clients are pinged. */
const pingEveryMs = 5_000

/** How often to check for silent players. */
const silenceEveryMs = 50

type Run = (effect: Effect.Effect<void>) => void

export const hear = (screen: Screen, nowMs: number, run: Run): void => {
  screen.heardAtMs = nowMs
  if (screen.seating === null || screen.isPresent) return
  screen.isPresent = true
  run(screen.seating.held.present(true))
}

/** Marks a player as absent after `freezeAfterMs` of silence, which pauses the match. */
const lookForSilent = (screen: Screen, silentMs: number, freezeAfterMs: number, run: Run): void => {
  const match = screen.feed?.newest?.view.match ?? null
  if (match === null || screen.seating === null || !screen.isPresent) return
  // A light client whose link has failed needs time to notice that, and to reach its spare.
  const moveMs = screen.isTunnelled ? freezeAfterMs : 0
  if (silentMs - moveMs < Timeouts.of({ freezeAfterMs }, "freezeAfterMs", screen.allowanceMs)) return
  screen.isPresent = false
  run(screen.seating.held.present(false))
}

/** `onCheck` runs after each check for silent players. */
export const monitor = Effect.fnUntraced(
  function*(
    screens: ReadonlySet<Screen>,
    now: () => number,
    run: Run,
    onCheck: (nowMs: number, isResting: boolean) => void
  ) {
    const { freezeAfterMs } = yield* ClusterConfig
    const activity = yield* Activity
    const resting = activity?.isTab ? new RestingClients(activity, screens) : null
    const ping = Effect.sync(() => screens.forEach((screen) => screen.ping()))
    const check = Effect.sync(() => {
      const nowMs = now()
      resting?.look(nowMs)
      const awakeMs = nowMs - (resting?.excusedUntilMs ?? -Infinity)
      for (const screen of screens) {
        screen.pongIfLate(nowMs)
        lookForSilent(
          screen,
          Math.min(screen.silentMs(nowMs), awakeMs),
          freezeAfterMs,
          run
        )
      }
      onCheck(nowMs, resting?.isResting === true)
    })
    yield* organ("client pings", Effect.repeat(ping, Schedule.spaced(pingEveryMs)))
    yield* organ("silent player check", paced(silenceEveryMs, resting === null ? idleMs : tabIdleMs, check))
  }
)
