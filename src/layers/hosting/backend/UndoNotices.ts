/** Calls `onUndo` before a room is undone. The room stays as it is until then, so a host that takes over repeats the call. */
import { Effect, Schedule, type Scope } from "effect"
import { setBounded } from "../../../core/data/BoundedMap.ts"
import { isUnused } from "../../../core/replication/updates/Namesakes.ts"
import { type Withdrawal, withdrawalOf } from "../../../core/replication/updates/Withdrawal.ts"
import type { Change } from "../../../games/Change.ts"
import { roomsMax } from "../../../protocol/Event.ts"
import { EffectError } from "../../../services/host/EffectHandler.ts"
import { UndoHandler } from "../../../services/host/UndoHandler.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import { retry } from "../../network/queues/Retry.ts"
import * as HookErrors from "./HookErrors.ts"

const attemptWithinMs = 30_000
const attemptsAtOnce = 16
const backoff = Schedule.union(Schedule.exponential(200), Schedule.spaced(30_000))

export interface UndoNotices {
  /** Whether the change may be logged now. If not, the backend is being told. */
  readonly isTold: (change: Change) => boolean
  readonly untilTold: (change: Change) => Effect.Effect<void>
}

const none: UndoNotices = { isTold: () => true, untilTold: () => Effect.void }

const failed = (detail: string): EffectError => new EffectError({ reason: "failed", detail })

export const make: Effect.Effect<UndoNotices, never, Scope.Scope> = Effect.gen(function*() {
  const handler = yield* UndoHandler
  if (handler === null) return none
  const run = yield* runner("undo notices")
  const report = yield* HookErrors.reporter("failed", Effect.logWarning("onUndo failed"))
  const inTurn = Effect.unsafeMakeSemaphore(attemptsAtOnce).withPermits(1)
  const calls = new Map<string, { readonly ended: Effect.Latch; hasEnded: boolean }>()

  const deliver = (withdrawal: Withdrawal): Effect.Effect<unknown> =>
    Effect.suspend(() => handler(withdrawal)).pipe(
      HookErrors.contained(failed),
      Effect.timeoutFail({ duration: attemptWithinMs, onTimeout: () => failed("it did not finish within 30 s") }),
      inTurn,
      Effect.tapError(({ detail }) => Effect.annotateLogs(report("onUndo", detail), { room: withdrawal.room })),
      retry({ schedule: backoff, while: ({ reason }) => reason === "failed" }),
      Effect.ignore
    )

  const callFor = ({ _tag, from, old, state }: Change) => {
    if ((_tag !== "undone" && _tag !== "aside") || isUnused(old)) return null
    const withdrawal = withdrawalOf(old, _tag === "undone" ? state : null, from.version)
    const known = calls.get(withdrawal.key)
    if (known !== undefined) return known
    const call = { ended: Effect.unsafeMakeLatch(false), hasEnded: false }
    setBounded(calls, withdrawal.key, call, 4 * roomsMax)
    run(Effect.map(deliver(withdrawal), () => {
      call.hasEnded = true
      call.ended.unsafeOpen()
    }))
    return call
  }

  return {
    isTold: (change) => callFor(change)?.hasEnded ?? true,
    untilTold: (change) => Effect.suspend(() => callFor(change)?.ended.await ?? Effect.void)
  }
})
