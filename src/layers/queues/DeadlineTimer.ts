/** Runs a queue of deadlines in one fiber, which sleeps while none is due. */
import { Duration, Effect, type Scope } from "effect"
import { Deadlines } from "../../core/Deadlines.ts"
import { organ, repeatedly } from "../../services/Organs.ts"

export interface DeadlineTimer<K> {
  /** Replaces the key's deadline. A delay of infinity is never due. */
  readonly set: (key: K, delayMs: number) => void
  /** Like `set`, but never postpones a deadline. */
  readonly advance: (key: K, delayMs: number) => void
  readonly delete: (key: K) => void
}

/**
 * Deadlines are rounded up to a multiple of `stepMs`, so that many share one wake-up. After a stall the timer waits one more
 * step, because timers run before the process reads the messages that have arrived meanwhile.
 */
export const make = <K>(
  name: string,
  stepMs: number,
  onDue: (key: K) => void
): Effect.Effect<DeadlineTimer<K>, never, Scope.Scope> =>
  Effect.flatMap(Effect.clock, (clock) => {
    const nowMs = (): number => Number(clock.unsafeCurrentTimeNanos()) / 1e6
    const deadlines = new Deadlines<K>()
    const moved = Effect.unsafeMakeLatch(false)
    /** Minus infinity unless it sleeps until a deadline. */
    let wakesAtMs = -Infinity

    const timeIn = (delayMs: number): number => {
      const atMs = Math.ceil((nowMs() + Math.max(1, delayMs)) / stepMs) * stepMs
      if (atMs < wakesAtMs) moved.unsafeOpen()
      return atMs
    }

    const turn = Effect.suspend(() => {
      const isLate = wakesAtMs !== -Infinity && nowMs() - wakesAtMs > stepMs
      wakesAtMs = -Infinity
      if (isLate) return clock.sleep(Duration.millis(stepMs))
      // A timer may fire up to a millisecond early.
      for (const key of deadlines.takeDue(nowMs() + 1)) onDue(key)
      wakesAtMs = deadlines.next
      moved.unsafeClose()
      if (wakesAtMs === Infinity) return moved.await
      const delayMs = Math.ceil(wakesAtMs - nowMs())
      const sleep = clock.sleep(Duration.millis(delayMs))
      return delayMs <= stepMs ? sleep : Effect.raceFirst(moved.await, sleep)
    })

    return Effect.as(organ(name, repeatedly(turn)), {
      set: (key, delayMs) => deadlines.set(key, timeIn(delayMs)),
      advance: (key, delayMs) => deadlines.advance(key, timeIn(delayMs)),
      delete: (key) => deadlines.delete(key)
    })
  })
