/** The host's tick loop. It ticks on schedule, and only while this node can assume that it is the host. */
import { Duration, Effect } from "effect"
import type { ElectionService } from "../../services/Election.ts"
import type { MediumService } from "../../services/Medium.ts"
import * as NodeLabels from "../../services/NodeLabels.ts"
import type { StallsService } from "../../services/Stalls.ts"
import type { Doze } from "./Doze.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting } from "./Hosting.ts"
import type { HostLock } from "./HostLock.ts"
import type { Ordering } from "./Ordering.ts"
import { Pace } from "./Pace.ts"

/** A host that falls further behind than this many ticks skips them. */
export const ticksBehindMax = 8
/** A host that has worked for a whole period without sleeping pauses for this long, to receive inputs. */
const restMs = 1
/** Node's timers count whole milliseconds, and can fire this much too early. That is not worth another wake-up. */
const earlyMs = 1.5
/** After a stall, requests are dropped until this loop has seen it. In a slow game that must not take until the next tick. */
const sleepMaxMs = 100

/** Never ends. `running` is open while there may be rooms to tick. */
export const make = (
  context: HostContext,
  { doze, election, lock, medium, ordering, running, stalls, takeHeld }: {
    readonly doze: Doze
    readonly election: ElectionService
    readonly lock: HostLock
    readonly medium: MediumService
    readonly ordering: Ordering
    readonly running: Effect.Latch
    readonly stalls: StallsService
    /** Handles the requests that came while the host was not sure of its role. */
    readonly takeHeld: () => Effect.Effect<void> | null
  }
): Effect.Effect<never> =>
  Effect.gen(function*() {
    const { detector, nowMs, periodMs } = context
    const pace = new Pace(periodMs, yield* NodeLabels.ofMetrics)
    const clock = yield* Effect.clock
    /** The reign may have ended while the tick waited for the lock. */
    const locked = (mine: Hosting, step: () => Effect.Effect<unknown>): Effect.Effect<unknown> =>
      lock.run(Effect.suspend(() => context.hosting === mine && mine.running ? step() : Effect.void))
    let restedAtMs = nowMs()
    let hasSlept = false
    while (true) {
      const mine = context.hosting
      if (mine === null || !mine.running) {
        pace.paused()
        yield* running.close
        yield* running.await
        restedAtMs = nowMs()
        continue
      }
      const wait = Math.max(mine.nextTickAt - nowMs(), nowMs() - restedAtMs > periodMs ? restMs : 0)
      if (wait > (hasSlept ? earlyMs : 0.5)) {
        yield* clock.sleep(Duration.millis(Math.min(wait, sleepMaxMs)))
        restedAtMs = nowMs()
        hasSlept = wait <= sleepMaxMs
        if (hasSlept || (yield* stalls.lastEnd) <= mine.knownStall) continue
      }
      // Do not order events while the transport is down.
      if (medium.away() !== null) yield* medium.there
      // After a stall, let the election check with the peers first. It may stop this host.
      const stallEnd = yield* stalls.lastEnd
      if (stallEnd > mine.knownStall) {
        mine.knownStall = stallEnd
        yield* Effect.yieldNow()
        // An election that cannot say when it has looked gets a moment to do so.
        if (election.hasNoticed === undefined) yield* Effect.sleep(Duration.millis(1))
        mine.nextTickAt = Math.max(mine.nextTickAt, nowMs())
        continue
      }
      const health = yield* detector.health
      if (context.hosting !== mine || !mine.running || !mine.isSure(election, stallEnd)) {
        yield* Effect.sleep(Duration.millis(1))
        continue
      }
      const held = takeHeld()
      if (held !== null) {
        yield* locked(mine, () => held)
        continue
      }
      hasSlept = false
      pace.ticked(nowMs())
      // Only sending can make a tick wait.
      const isSynchronous = lock.isFree && mine.followers.size === 0
      yield* isSynchronous ? ordering.tick(mine, health) : locked(mine, () => ordering.tick(mine, health))
      if (ordering.lacksMainRoom()) yield* locked(mine, () => ordering.reopenMainRoom(mine))
      mine.nextTickAt += periodMs
      if (nowMs() - mine.nextTickAt > ticksBehindMax * periodMs) mine.nextTickAt = nowMs()
      if (mine.nextTickAt - nowMs() <= restMs) yield* Effect.yieldNow()
      const dozing = doze.begin(mine)
      if (dozing === null) continue
      pace.paused()
      yield* dozing
      restedAtMs = nowMs()
    }
  })
