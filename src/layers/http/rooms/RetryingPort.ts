/** Repeats the calls of a `RoomPort` until a failover is over. */
import { Effect, Schedule } from "effect"
import type { RoomPortService } from "../../../services/clients/RoomPort.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import { retry } from "../../network/queues/Retry.ts"

const retryForMs = 15_000
const attemptWithinMs = 8_000
/** Deleting may have to read and rewrite files. */
const purgeWithinMs = 60_000
const backoff = Schedule.exponential(25).pipe(
  Schedule.union(Schedule.spaced(500)),
  Schedule.jittered
)

const unavailable = (detail: string): RoomsError => new RoomsError({ reason: "unavailable", detail })

/** `stopped` ends when the node stops. Callers in the process outlive it, and must not wait for its dead engine. */
export const make = (port: RoomPortService, stopped: Effect.Effect<void>): RoomPortService => {
  const whenStopped = Effect.zipRight(stopped, Effect.fail(unavailable("This server has stopped.")))
  const retried = <A>(attempt: () => Effect.Effect<A, RoomsError>, withinMs = attemptWithinMs) =>
    Effect.clockWith((clock) => {
      const startNs = clock.unsafeCurrentTimeNanos()
      const hasTime = (): boolean => Number(clock.unsafeCurrentTimeNanos() - startNs) / 1e6 < retryForMs
      const attempts = Effect.suspend(attempt).pipe(
        Effect.timeoutFail({
          duration: withinMs,
          onTimeout: () => unavailable(`The host or the storage has not answered within ${withinMs / 1_000} s.`)
        }),
        retry({ schedule: backoff, while: ({ reason }) => reason === "unavailable" && hasTime() })
      )
      return Effect.raceFirst(whenStopped, attempts)
    })
  const { storage } = port
  return {
    change: (room, change) =>
      retried(() =>
        Effect.tap(
          port.change(room, change),
          (answer) => answer._tag === "rejected" && answer.reason === "busy" ? unavailable(answer.detail) : Effect.void
        )
      ),
    read: (room) => retried(() => port.read(room)),
    list: (query) => retried(() => port.list(query)),
    purge: (room) => retried(() => port.purge(room), purgeWithinMs),
    purgeHistory: (account, isDryRun) => retried(() => port.purgeHistory(account, isDryRun), purgeWithinMs),
    recent: (room) => retried(() => port.recent(room)),
    failures: (query) => retried(() => port.failures(query)),
    operate: (operation) => retried(() => port.operate(operation)),
    storage: storage && ((request) => retried(() => storage(request))),
    get erasure() {
      return port.erasure
    }
  }
}
