/**
 * `Stalls` by a fiber that wakes many times within `stallMs` and sees how late it is. As long as nobody can be reached, a
 * node is as good as stopped: that is a stall, too, and lasts until then.
 */
import { Clock, Duration, Effect, Layer, PubSub, Stream } from "effect"
import { RunningTime } from "../../core/health/RunningTime.ts"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import { Medium } from "../../services/Medium.ts"
import { every, organ } from "../../services/Organs.ts"
import { Stalls } from "../../services/Stalls.ts"

const wakesPerStall = 6
/** A wake may be so much later than it was to be, as a factor, and all of the time counts as run. */
const lateFactor = 2
/** Node's timers are no more exact, in milliseconds. */
const timerMs = 0.5

export const layer = Layer.scoped(
  Stalls,
  Effect.gen(function*() {
    const { stallMs } = yield* ClusterConfig
    const medium = yield* Medium
    const clock = yield* Clock.clockWith(Effect.succeed)
    const everyMs = stallMs / wakesPerStall
    const monotonicMs = () => Number(clock.unsafeCurrentTimeNanos()) / 1e6
    const stalled = yield* PubSub.sliding<number>(16)

    const running = new RunningTime(monotonicMs(), everyMs * lateFactor)
    const ranMs = () => running.at(monotonicMs())
    let monotonic = monotonicMs()
    let wall = clock.unsafeCurrentTimeMillis()
    let lastEnd = -Infinity
    let cutOffAt: number | null = null
    /** Finds a stall once, whoever looks first. */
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
      if (cutOffAt === null && gap < stallMs) return Effect.succeed(lastEnd)
      cutOffAt = null
      lastEnd = nowMonotonic
      return Effect.as(PubSub.publish(stalled, lost), lastEnd)
    })

    yield* organ(
      "the look at stalls",
      every(
        everyMs,
        Effect.suspend(() => {
          running.wake(monotonicMs(), medium.away() === null)
          return look
        })
      )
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
      run: (ms) => Effect.suspend(() => runUntil(ranMs() + ms))
    }
  })
)
