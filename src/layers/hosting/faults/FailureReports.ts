/** Reports failed rules to the operator: in the log, in the metrics and to the server file's `onError`. */
import { Effect, Metric, MetricLabel, Queue, Struct } from "effect"
import { describe, loggable } from "../../../core/data/text/Thrown.ts"
import { developmentOf } from "../../../core/host/faults/Development.ts"
import type { Dependencies } from "../../../core/host/faults/RuleRunner.ts"
import type { Failure } from "../../../core/host/faults/Trial.ts"
import { arrivalsIn } from "../../../core/host/recording/Failures.ts"
import { summaryOf } from "../../../core/host/recording/SavedFailures.ts"
import { LogLimiter } from "../../../core/network/admission/LogLimiter.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { accountsIn, LoggedAccounts } from "../../../services/clients/LoggedAccounts.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { ErrorHandler, type RuleFailure } from "../../../services/host/RuleErrors.ts"
import * as NodeLabels from "../../../services/node/NodeLabels.ts"
import { supervised } from "../../../services/node/Supervisor.ts"
import * as HookErrors from "../backend/HookErrors.ts"

/** The rule's own line may be below several frames of a library. */
const framesMax = 10
const callsAtOnce = 4
const callWithinMs = 10_000
/** Players can provoke refusals at will, so those get only a part of the queue. */
const waitingMax = 4_096
const refusalsWaitingMax = 256

const errors = Metric.counter("hostless_rule_errors_total", {
  description: "Failures of the game's rules, by result: refused, suspended, ended or ignored (a view).",
  incremental: true
})

const lines: Readonly<Record<Failure["result"], string>> = {
  refused: "a rule failed, so the request was refused",
  suspended: "a rule failed, so the room is suspended until a fix is deployed",
  ended: "a rule failed, so the room has ended",
  ignored: "a rule failed, so a view was not sent"
}

/** Without the secrets of the room and its seats. It is a copy, which the hook may change. */
const eventOf = ({ event }: Failure): RuleFailure["event"] =>
  event && structuredClone(
    Struct.omit(
      event as NonNullable<RuleFailure["event"]>,
      "aliases",
      "batch",
      "current",
      "moderator",
      "salt",
      "secret",
      "snapshot",
      "tokenHash"
    )
  ) as RuleFailure["event"]

/** Returns a function that queues a call of `onError`. */
const startHandler = Effect.gen(function*() {
  const handler = yield* ErrorHandler
  if (handler === null) return (): void => {}
  const waiting = yield* Queue.dropping<RuleFailure>(waitingMax)
  const report = yield* HookErrors.reporter("failed", Effect.logWarning("onError failed"))
  const next = Effect.flatMap(waiting, (failure) =>
    handler(failure).pipe(
      Effect.timeoutFail({ duration: callWithinMs, onTimeout: () => "it did not finish within 10 s" }),
      Effect.catchAll((detail) => report("onError", detail))
    ))
  yield* Effect.replicateEffect(supervised("error reports", Effect.forever(next)), callsAtOnce)
  return (failure: Failure): void => {
    const { result, room, rule, thrown } = failure
    const size = waiting.unsafeSize()
    if (result === "refused" && size._tag === "Some" && size.value >= refusalsWaitingMax) return
    waiting.unsafeOffer({ room, rule, event: eventOf(failure), error: thrown, result })
  }
})

export const make = Effect.fnUntraced(function*(run: (task: Effect.Effect<void>) => unknown, nowMs: () => number) {
  const game = yield* CurrentGame
  const labels = yield* NodeLabels.ofMetrics
  const handle = yield* startHandler
  const count = (result: string, by: number): void =>
    errors.unsafeUpdate(by, [...labels, MetricLabel.make("result", result)])
  // An alert cannot see the increase of a series that begins at 1.
  for (const result of Object.keys(lines)) count(result, 0)

  const noteAccount = yield* LoggedAccounts
  const limiters = new Map<string, LogLimiter>()
  const log = (line: string, room: string, thrown: unknown, more: () => object = () => ({})): void => {
    const reason = loggable(describe(thrown, framesMax))
    const limiter = limiters.get(line) ?? limiters.set(line, new LogLimiter()).get(line)!
    const admitted = limiter.admit(`${room} ${reason}`, nowMs())
    if (admitted !== null) run(Effect.annotateLogs(Effect.logError(line), { room, ...more(), reason, ...admitted }))
  }

  return {
    failed: (failure: Failure, state: RoomState | null = null) => {
      const { event, recording, result, room, rule, thrown } = failure
      if (state !== null) accountsIn(state).forEach(noteAccount)
      arrivalsIn(event).forEach(noteAccount)
      count(result, 1)
      handle(failure)
      const development = developmentOf(game)
      if (development !== undefined) return development.failed(failure, state)
      log(
        lines[result],
        room,
        thrown,
        () => ({
          rule,
          // The contents stay in the recording, which `erase` can reach.
          ...(event && { event: event._tag }),
          ...(recording && { recording: summaryOf(recording).key })
        })
      )
    },
    failedAlone: (room, thrown) => log("a rule failed only on this node, which takes a snapshot instead", room, thrown),
    held: (room) =>
      void run(
        Effect.annotateLogs(
          Effect.logWarning("room held back: its rules have not yet returned on another node"),
          { room }
        )
      ),
    resumed: (room) => void run(Effect.annotateLogs(Effect.logInfo("retrying a suspended room"), { room }))
  } satisfies Partial<Dependencies>
})
