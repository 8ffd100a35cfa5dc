/** The host's tick loop. It ticks on schedule, and only while this node can assume that it is the host. */
import { Duration, Effect } from "effect"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { ElectionService } from "../../../services/Election.ts"
import type { MediumService } from "../../../services/network/Medium.ts"
import type { StallsService } from "../../../services/network/Stalls.ts"
import * as NodeLabels from "../../../services/node/NodeLabels.ts"
import { Pace, ticksBehindMax } from "../../hosting/Pace.ts"
import type { Doze } from "./Doze.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting } from "./Hosting.ts"
import type { HostLock } from "./HostLock.ts"
import type { Ordering } from "./Ordering.ts"

/** A host that has worked for a whole period without sleeping pauses for this long, to receive inputs. */
const restMs = 1
/** Node's timers count whole milliseconds, and can fire this much too early. That is not worth another wake-up. */
const earlyMs = 1.5
/** After a stall, requests are dropped until this loop has seen it. In a slow game that must not take until the next tick. */
const sleepMaxMs = 100
/** Over the internet, a host orders at most this much play that no follower has acknowledged. */
const unseenMaxMs = 2_000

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
    const { config, detector, nowMs, periodMs, store } = context
    const pace = new Pace(periodMs, yield* NodeLabels.ofMetrics)
    const clock = yield* Effect.clock
    /** The reign may have ended while the tick waited for the lock. */
    const locked = (hosting: Hosting, step: () => Effect.Effect<unknown>): Effect.Effect<unknown> =>
      lock.run(Effect.suspend(() => context.hosting === hosting && hosting.running ? step() : Effect.void))
    const isFarAhead = (room: RoomId): boolean => {
      const { shown, state } = store.get(room)!
      return shown !== null && Math.min(state.seq - shown.seq, state.clock - shown.clock) * periodMs > unseenMaxMs
    }
    /** Whether the host is cut off, or its links still stand but no longer carry its events. */
    const isUnseen = ({ followers }: Hosting): boolean =>
      followers.isCutOff(nowMs()) || (config.isInternet === true && followers.size > 0 && store.ids().some(isFarAhead))
    let restedAtMs = nowMs()
    let hasSlept = false
    while (true) {
      const hosting = context.hosting
      if (hosting === null || !hosting.running) {
        pace.paused()
        yield* running.close
        yield* running.await
        restedAtMs = nowMs()
        continue
      }
      const wait = Math.max(hosting.nextTickAt - nowMs(), nowMs() - restedAtMs > periodMs ? restMs : 0)
      if (wait > (hasSlept ? earlyMs : 0.5)) {
        yield* clock.sleep(Duration.millis(Math.min(wait, sleepMaxMs)))
        restedAtMs = nowMs()
        hasSlept = wait <= sleepMaxMs
        if (hasSlept || (yield* stalls.lastEnd) <= hosting.knownStall) continue
      }
      // Do not order events while the transport is down.
      if (medium.away() !== null) yield* medium.there
      // After a stall, let the election check with the peers first. It may stop this host.
      const stallEnd = yield* stalls.lastEnd
      if (stallEnd > hosting.knownStall) {
        hosting.knownStall = stallEnd
        yield* Effect.yieldNow()
        hosting.nextTickAt = Math.max(hosting.nextTickAt, nowMs())
        continue
      }
      const health = yield* detector.health
      if (context.hosting !== hosting || !hosting.running || !hosting.isSure(election, stallEnd)) {
        yield* Effect.sleep(Duration.millis(1))
        continue
      }
      const held = takeHeld()
      if (held !== null) {
        yield* locked(hosting, () => held)
        continue
      }
      hasSlept = false
      // Ticks that nobody sees would lengthen this side's log, until it outweighs the play that the others have seen.
      if (isUnseen(hosting)) {
        pace.paused()
        hosting.nextTickAt = nowMs() + Math.min(periodMs, sleepMaxMs)
        continue
      }
      pace.ticked(nowMs())
      // Only sending can make a tick wait.
      const isSynchronous = lock.isFree && hosting.followers.size === 0
      yield* isSynchronous ? ordering.tick(hosting, health) : locked(hosting, () => ordering.tick(hosting, health))
      if (ordering.lacksMainRoom()) yield* locked(hosting, () => ordering.reopenMainRoom(hosting))
      hosting.nextTickAt += periodMs
      if (nowMs() - hosting.nextTickAt > ticksBehindMax * periodMs) hosting.nextTickAt = nowMs()
      if (hosting.nextTickAt - nowMs() <= restMs) yield* Effect.yieldNow()
      const dozing = doze.begin(hosting)
      if (dozing === null) continue
      pace.paused()
      yield* dozing
      restedAtMs = nowMs()
    }
  })
