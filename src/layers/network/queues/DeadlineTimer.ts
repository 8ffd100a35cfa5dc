/** Runs a queue of deadlines in one fiber, which sleeps while none is due. */
import { Duration, Effect, type Scope } from "effect"
import { Deadlines } from "../../../core/data/Deadlines.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { repeatedly, supervised } from "../../../services/node/Supervisor.ts"

export interface DeadlineTimer<K> {
  /** Replaces the key's deadline. A delay of infinity is never due. */
  readonly set: (key: K, delayMs: number) => void
  /** Like `set`, but never postpones a deadline. */
  readonly advance: (key: K, delayMs: number) => void
  readonly delete: (key: K) => void
}

/**
 * Deadlines are rounded up to a multiple of `stepMs`, so that many share one wake-up. Timers run before the process reads its
 * messages, so a wake-up that comes late handles only what was due when the timer went to sleep. `lagMs` is the time since then.
 */
export const make = <K>(
  name: string,
  stepMs: number,
  onDue: (key: K, lagMs: number) => void
): Effect.Effect<DeadlineTimer<K>, never, Scope.Scope> =>
  Effect.flatMap(Effect.clock, (clock) => {
    const nowMs = (): number => Monotonic.nowMs(clock)
    const deadlines = new Deadlines<K>()
    const moved = Effect.unsafeMakeLatch(false)
    /** Minus infinity unless it sleeps until a deadline. */
    let wakesAtMs = -Infinity
    let sleptAtMs = -Infinity

    const timeIn = (delayMs: number): number => {
      const atMs = Math.ceil((nowMs() + Math.max(1, delayMs)) / stepMs) * stepMs
      if (atMs < wakesAtMs) moved.unsafeOpen()
      return atMs
    }

    const turn = Effect.suspend(() => {
      const wokeAtMs = nowMs()
      const isLate = wakesAtMs !== -Infinity && wokeAtMs - wakesAtMs > stepMs
      const lagMs = isLate ? wokeAtMs - sleptAtMs : 0
      wakesAtMs = -Infinity
      // A timer may fire up to a millisecond early.
      for (const key of deadlines.takeDue(wokeAtMs - lagMs + 1)) onDue(key, lagMs)
      sleptAtMs = nowMs()
      wakesAtMs = isLate ? sleptAtMs + stepMs : deadlines.next
      moved.unsafeClose()
      if (wakesAtMs === Infinity) return moved.await
      const delayMs = isLate ? stepMs : Math.ceil(wakesAtMs - sleptAtMs)
      const sleep = clock.sleep(Duration.millis(delayMs))
      return delayMs <= stepMs ? sleep : Effect.raceFirst(moved.await, sleep)
    })

    return Effect.as(supervised(name, repeatedly(turn)), {
      set: (key, delayMs) => deadlines.set(key, timeIn(delayMs)),
      advance: (key, delayMs) => deadlines.advance(key, timeIn(delayMs)),
      delete: (key) => deadlines.delete(key)
    })
  })
