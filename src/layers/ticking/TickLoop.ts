/** The host's tick loop. It ticks on schedule, and only while this node can assume that it is the host. */
import { Duration, Effect } from "effect"
import type { ElectionService } from "../../services/Election.ts"
import type { MediumService } from "../../services/Medium.ts"
import * as NodeLabels from "../../services/NodeLabels.ts"
import type { StallsService } from "../../services/Stalls.ts"
import type { Doze } from "./Doze.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting } from "./Hosting.ts"
import { Pace } from "./Pace.ts"

/** A host that falls further behind than this many ticks skips them. */
export const ticksBehindMax = 8
/** A host that has worked for a whole period without sleeping pauses for this long, to receive inputs. */
const restMs = 1
/** After a stall, requests are dropped until this loop has seen it. In a slow game that must not take until the next tick. */
const sleepMaxMs = 100

/** Never ends. `running` is open while there may be rooms to tick. */
export const make = (
  context: HostContext,
  { doze, election, medium, running, stalls, tick }: {
    readonly doze: Doze
    readonly election: ElectionService
    readonly medium: MediumService
    readonly running: Effect.Latch
    readonly stalls: StallsService
    readonly tick: (mine: Hosting) => Effect.Effect<void>
  }
): Effect.Effect<never> =>
  Effect.gen(function*() {
    const { nowMs, periodMs } = context
    const pace = new Pace(periodMs, yield* NodeLabels.ofMetrics)
    const clock = yield* Effect.clock
    let restedAtMs = nowMs()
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
      if (wait > 0.5) {
        yield* clock.sleep(Duration.millis(Math.min(wait, sleepMaxMs)))
        restedAtMs = nowMs()
        if (wait <= sleepMaxMs || (yield* stalls.lastEnd) <= mine.knownStall) continue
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
      if (context.hosting !== mine || !mine.isSure(election, stallEnd)) {
        yield* Effect.sleep(Duration.millis(1))
        continue
      }
      pace.ticked(nowMs())
      yield* tick(mine)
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
