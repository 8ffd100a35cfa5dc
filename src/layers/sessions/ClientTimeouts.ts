/**
 * Runs each client's timeouts from one queue of deadlines: it probes the connection, and marks a player as absent while the
 * client is silent. A client whose pings arrive in time is not visited in between.
 */
import { Effect } from "effect"
import { mayRest } from "../../core/client/session/Pings.ts"
import { restingOf } from "../../core/client/session/RestOffer.ts"
import * as Timeouts from "../../core/election/health/Timeouts.ts"
import { TokenBucket } from "../../core/network/admission/TokenBucket.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { Activity, paced, tabIdleMs } from "../../services/node/Activity.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import { organ } from "../../services/node/Organs.ts"
import * as DeadlineTimer from "../queues/DeadlineTimer.ts"
import { RestingClients } from "./RestingClients.ts"
import type { Screen } from "./ClientSession.ts"

/** The precision of all timeouts. */
const stepMs = 50

/**
 * The limit on absences that pause no match. If more players fall silent at once, the outage is probably at this node's end.
 * They are back within seconds, and logging all their absences and returns would overload it.
 */
const [absencesPerSecond, absencesAtOnce] = [25, 100]
const postponedMs = 1_000

type Run = (effect: Effect.Effect<void>) => void

/** The other work that a check of a client includes. */
export interface Checks {
  /** Called if the client `hasMoved`. */
  readonly moved: (screen: Screen) => void
  /** Called with each probe. */
  readonly probed: (screen: Screen) => void
  /** Called unless a tab's node is idle. Returns the time until the next call. */
  readonly attend: (screen: Screen, nowMs: number) => number
}

/** `keptMs` is how long the host reserves the seat of an absent player. */
export const make = Effect.fnUntraced(
  function*(screens: ReadonlySet<Screen>, keptMs: number, now: () => number, run: Run, checks: Checks) {
    const game = yield* CurrentGame
    const { freezeAfterMs } = yield* ClusterConfig
    const activity = yield* Activity
    const tab = activity?.isTab ? new RestingClients(activity, screens) : null
    const resting = tab === null ? restingOf(game, freezeAfterMs, keptMs) : null

    const mayRestNow = ({ feed }: Screen): boolean => resting !== null && mayRest(resting, feed?.newest?.view.match)
    const absences = new TokenBucket(absencesPerSecond, absencesAtOnce, now())

    /** Marks a player as absent after `freezeAfterMs` of silence, which may pause the match. */
    const checkPresence = (screen: Screen, nowMs: number): number => {
      if (screen.feed?.newest?.view.match == null || screen.seating === null || !screen.isPresent) return Infinity
      // A light client whose link has failed needs time to notice that, and to reach its spare.
      const moveMs = screen.isTunnelled ? freezeAfterMs : 0
      const silentMs = Math.min(screen.silentMs(nowMs), nowMs - (tab?.excusedUntilMs ?? -Infinity))
      const leftMs = Timeouts.of({ freezeAfterMs }, "freezeAfterMs", screen.allowanceMs) + moveMs - silentMs
      if (leftMs > 0) return leftMs
      if (mayRestNow(screen) && !absences.take(1, now())) return postponedMs
      screen.isPresent = false
      run(screen.seating.held.present(false))
      return Infinity
    }

    /** Returns the time until the client's next check. Messages of the last `lagMs` may still be unread. */
    const check = (screen: Screen, lagMs: number): number => {
      const nowMs = now()
      if (screen.hasUnread) screen.heardAtMs = nowMs
      if (screen.hasMoved) {
        screen.hasMoved = false
        if (!mayRestNow(screen)) screen.restsUntilMs = Math.min(screen.restsUntilMs, nowMs)
        checks.moved(screen)
      }
      if (screen.probeInMs(nowMs) <= 0) {
        screen.probe()
        checks.probed(screen)
      }
      // A rest that ends may make a probe due.
      const restEndsInMs = screen.restsUntilMs > nowMs ? screen.restsUntilMs - nowMs + freezeAfterMs : Infinity
      return Math.min(
        restEndsInMs,
        screen.probeInMs(nowMs),
        screen.pongIfLate(nowMs),
        checkPresence(screen, nowMs - lagMs),
        tab?.isResting ? Infinity : checks.attend(screen, nowMs - lagMs)
      )
    }

    const checkAndPlan = (screen: Screen, lagMs = 0): void => {
      const delayMs = check(screen, lagMs)
      if (screens.has(screen)) timer?.set(screen, screen.hasMoved ? 0 : delayMs)
    }
    // A tab has few clients, and they all depend on whether its node is idle.
    const checkAll = Effect.sync(() => {
      tab?.look(now())
      for (const screen of screens) check(screen, 0)
    })
    const timer = tab === null ? yield* DeadlineTimer.make("client timeouts", stepMs, checkAndPlan) : null
    if (tab !== null) yield* organ("client timeouts", paced(stepMs, tabIdleMs, checkAll))

    const remind = (screen: Screen, delayMs: number): void => {
      if (screens.has(screen)) timer?.advance(screen, delayMs)
    }

    return {
      /** What the node's welcome offers. */
      resting,
      remind,
      forget: (screen: Screen): void => timer?.delete(screen),
      /** Records a sign of life. */
      hear: (screen: Screen, nowMs: number): void => {
        screen.heardAtMs = nowMs
        if (screen.seating === null || screen.isPresent) return
        screen.isPresent = true
        run(screen.seating.held.present(true))
        remind(screen, 0)
      },
      /** The client has announced that its next ping comes after a rest. */
      rest: (screen: Screen): void => {
        if (resting === null || !mayRestNow(screen)) return
        screen.restsUntilMs = now() + resting.restMs
        checkAndPlan(screen)
      }
    }
  }
)

export type ScreenPresence = Effect.Effect.Success<ReturnType<typeof make>>
