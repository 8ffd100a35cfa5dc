/** Applies a step of `hostless backup --stop` to this process, and logs it. */
import { Effect } from "effect"
import { stopMessages } from "../../../core/host/backend/PlayStop.ts"
import type { RuleRunner } from "../../../core/host/faults/RuleRunner.ts"
import type { Stop } from "../../../protocol/Operation.ts"

export const stopHere = ({ stop }: RuleRunner, request: Stop): Effect.Effect<boolean> =>
  Effect.suspend(() => {
    const isStopped = stop.take(request)
    const message = stopMessages[request.step]
    return Effect.as(isStopped && message !== undefined ? Effect.logWarning(message) : Effect.void, isStopped)
  })
