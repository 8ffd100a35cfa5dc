/**
 * Implements `Stalls` with a fiber that wakes several times per `stallMs` and measures how late it is. A broker outage
 * also counts as a stall, because a node that can reach no peers is effectively stopped.
 */
import { Clock, Duration, Effect, Layer, PubSub, Stream } from "effect"
import { RunningTime } from "../../../core/election/health/RunningTime.ts"
import { Medium } from "../../../services/network/Medium.ts"
import { Stalls } from "../../../services/network/Stalls.ts"
import { Activity } from "../../../services/node/Activity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { repeatedly, supervised } from "../../../services/node/Supervisor.ts"

const wakesPerStall = 6
/** An interval up to this many times its intended length still counts fully as running time. */
const lateFactor = 2
/** The precision of Node's timers, in milliseconds. */
const timerMs = 0.5

export const layer = Layer.scoped(
  Stalls,
  Effect.gen(function*() {
    const { stallMs } = yield* ClusterConfig
    const medium = yield* Medium
    const activity = yield* Activity
    const clock = yield* Clock.clockWith(Effect.succeed)
    const everyMs = stallMs / wakesPerStall
    const monotonicMs = () => Monotonic.nowMs(clock)
    const stalled = yield* PubSub.sliding<number>(16)

    const running = new RunningTime(monotonicMs(), everyMs * lateFactor)
    const ranMs = () => running.at(monotonicMs())
    let monotonic = monotonicMs()
    let wall = clock.unsafeCurrentTimeMillis()
    let lastEnd = -Infinity
    let cutOffAt: number | null = null
    /** The length of the current pause if the node is idle, and otherwise 0. */
    let slowMs = 0
    /** Checks for a stall. Each stall is reported once, by whichever caller notices it first. */
    const look = Effect.suspend(() => {
      const nowMonotonic = monotonicMs()
      const nowWall = clock.unsafeCurrentTimeMillis()
      const gap = Math.max(nowMonotonic - monotonic, nowWall - wall)
      monotonic = nowMonotonic
      wall = nowWall
      if (medium.away() !== null) {
        cutOffAt ??= nowMonotonic
        lastEnd = nowMonotonic
        return Effect.succeed(lastEnd)
      }
      const lost = cutOffAt === null ? gap : nowMonotonic - cutOffAt
      if (cutOffAt === null && gap < stallMs + slowMs) return Effect.succeed(lastEnd)
      cutOffAt = null
      lastEnd = nowMonotonic
      return Effect.as(PubSub.publish(stalled, lost), lastEnd)
    })

    const sleep = clock.sleep(Duration.millis(everyMs))
    let alone = { restMs: 0, rest: (): Effect.Effect<void> | null => null }
    const pause = Effect.suspend(() => {
      const rest = medium.away() === null ? alone.rest() : null
      slowMs = rest === null ? activity?.slowMs() ?? 0 : alone.restMs
      running.countedMs = everyMs * lateFactor + slowMs
      return rest ?? activity?.rest(everyMs, slowMs) ?? sleep
    })
    yield* supervised(
      "stall detector",
      repeatedly(Effect.flatMap(pause, () => {
        running.wake(monotonicMs(), medium.away() === null)
        return look
      }))
    )

    const runUntil = (endMs: number): Effect.Effect<void> =>
      Effect.suspend(() => {
        const left = endMs - ranMs()
        return left < timerMs ? Effect.void : Effect.zipRight(Effect.sleep(Duration.millis(left)), runUntil(endMs))
      })
    return {
      changes: Stream.fromPubSub(stalled),
      lastEnd: look,
      ranMs,
      restWith: (restMs, rest) => void (alone = { restMs, rest }),
      run: (ms) => Effect.suspend(() => runUntil(ranMs() + ms))
    }
  })
)
