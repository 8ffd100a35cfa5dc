/** Pings clients, and marks a player as absent while the client is silent. */
import { Effect, Schedule } from "effect"
import * as Timeouts from "../../core/health/Timeouts.ts"
import { idleMs, paced } from "../../services/Activity.ts"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import { organ } from "../../services/Organs.ts"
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
const lookForSilent = (screen: Screen, nowMs: number, freezeAfterMs: number, run: Run): void => {
  const match = screen.feed?.newest?.view.match ?? null
  if (match === null || screen.seating === null || !screen.isPresent) return
  if (screen.silentMs(nowMs) < Timeouts.of({ freezeAfterMs }, "freezeAfterMs", screen.allowanceMs)) return
  screen.isPresent = false
  run(screen.seating.held.present(false))
}

/** `onCheck` runs after each check for silent players. */
export const monitor = Effect.fnUntraced(
  function*(screens: ReadonlySet<Screen>, now: () => number, run: Run, onCheck: (nowMs: number) => void) {
    const { freezeAfterMs } = yield* ClusterConfig
    const ping = Effect.sync(() => screens.forEach((screen) => screen.ping()))
    const check = Effect.sync(() => {
      const nowMs = now()
      for (const screen of screens) {
        screen.pongIfLate(nowMs)
        lookForSilent(screen, nowMs, freezeAfterMs, run)
      }
      onCheck(nowMs)
    })
    yield* organ("client pings", Effect.repeat(ping, Schedule.spaced(pingEveryMs)))
    yield* organ("silent player check", paced(silenceEveryMs, idleMs, check))
  }
)
