/**
 * Hands the effects of hosted rooms to the `EffectHandler`, and logs each answer in its room. Until that event, the effect
 * stays in the room's outbox, so a node that takes over repeats it with the same key.
 */
import { Duration, Effect, Metric, MetricLabel, Schedule, type Scope } from "effect"
import { check } from "../../../core/data/ClientValues.ts"
import { escapeControls } from "../../../core/data/text/Escapes.ts"
import { loggable } from "../../../core/data/text/Thrown.ts"
import * as Outbox from "../../../core/room/Outbox.ts"
import { placed } from "../../../core/room/results/EarlierResults.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { isLoad } from "../../../core/room/Stakes.ts"
import { replayIdOf } from "../../../core/storage/replays/ReplayIds.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { readable, type RoomId } from "../../../protocol/Ids.ts"
import { failureLengthMax, type Pending, type Settlement } from "../../../protocol/Outbox.ts"
import { accountsIn, LoggedAccounts } from "../../../services/clients/LoggedAccounts.ts"
import { notRemembered, Players, type PlayersService } from "../../../services/clients/Players.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import {
  type Attempt,
  EffectError,
  EffectHandler,
  type EffectHandlerService,
  type MatchResult
} from "../../../services/host/EffectHandler.ts"
import { idleMs, paced } from "../../../services/node/Activity.ts"
import * as NodeLabels from "../../../services/node/NodeLabels.ts"
import { runner, supervised } from "../../../services/node/Supervisor.ts"
import { ReplayDatabase } from "../../../services/storage/ReplayDatabase.ts"
import { retry } from "../../network/queues/Retry.ts"
import * as HookErrors from "./HookErrors.ts"
import * as Slots from "./Slots.ts"

/** The rooms of one kind of host. */
export interface Source {
  /** The latest state of the rooms that this node hosts now. Those without waiting effects may be left out. */
  readonly hosted: Effect.Effect<ReadonlyArray<RoomState>>
  /** The last event of the room that no failure which this mode survives can undo. */
  readonly safeSeq: (state: RoomState) => number
  /** Sends the answer to the room's host once. Returns whether that may have to be repeated. */
  readonly settle: (room: RoomId, settlement: Settlement) => Effect.Effect<boolean>
  /** Whether the effects of this node's rooms may be lost if it stops now. They are then logged in full. */
  readonly isOnlyHolder: Effect.Effect<boolean>
}

const checkEveryMs = 20
const attemptWithinMs = 30_000
const settleAgainMs = 200
/** After a handover, the previous host may be about to report its own attempt. */
const inheritedAfterMs = 500
const backoff = Schedule.jittered(Schedule.union(Schedule.exponential(200), Schedule.spaced(30_000)))

const metrics = {
  pending: Metric.gauge("hostless_effects_pending", {
    description: "Effects waiting in the rooms that this node hosts."
  }),
  paused: Metric.gauge("hostless_rooms_paused_for_effects", {
    description: "Rooms hosted here that are paused because too many effects are waiting."
  }),
  attempts: Metric.counter("hostless_effect_attempts_total", {
    description: "Calls of the effect handlers, by outcome: done, failed (and repeated) or refused (for good).",
    incremental: true
  })
}

const failed = (detail: string): EffectError => new EffectError({ reason: "failed", detail })

const contentOf = (pending: Pending): unknown =>
  pending._tag === "result" ? pending.result : pending._tag === "effect" ? pending.effect : null

/** A failure of the game's `settle` or of the storage, and not of `onMatchEnd`. */
class SettleError extends EffectError {}

const unsettled = (detail: string): SettleError =>
  new SettleError({ reason: "failed", detail: `Cannot settle the result. ${detail}` })

const withWholeResult = (pending: Pending, replay: string | null): Pending => {
  if (pending._tag !== "result") return pending
  const result: MatchResult = { ...placed(pending.result, pending.stakes), ...replay !== null && { replay } }
  return { ...pending, result }
}

/** One call of the handler. A mistake in the server file counts as a failure, so that a fix finds the effect waiting. */
const attemptOf =
  (game: AnyGame, { onEffect, onMatchEnd }: EffectHandlerService, players: PlayersService | null) =>
  (state: RoomState, pending: Pending, attempt: Attempt) =>
    Effect.suspend((): Effect.Effect<unknown, EffectError> => {
      // The handler must not be able to change the room's state.
      const content = structuredClone(contentOf(pending))
      if (pending._tag === "load") {
        return Effect.mapError(players?.load(state) ?? Effect.succeed([]), ({ detail }) => failed(detail))
      }
      if (pending._tag === "result") {
        const { result, stakes } = pending
        if (stakes !== undefined && players === null && game.remembers !== undefined) {
          return unsettled(notRemembered)
        }
        return Effect.mapError(
          (stakes && players?.settle(result, stakes)) ?? Effect.void,
          ({ detail }) => unsettled(detail)
        ).pipe(
          Effect.flatMap(() => onMatchEnd?.(content as never, attempt) ?? Effect.void),
          Effect.as(null)
        )
      }
      if (onEffect === undefined) return failed("the server file has no onEffect")
      return Effect.flatMap(onEffect(content, attempt), (value) => {
        const checked = game.Answer === undefined ? { value: null } : check("answer", value ?? null, game.Answer)
        return typeof checked === "string" ? failed(checked) : Effect.succeed(checked.value)
      })
    }).pipe(
      HookErrors.contained(failed),
      Effect.timeoutFail({
        duration: attemptWithinMs,
        onTimeout: () => failed("the handler did not finish within 30 s")
      })
    )

const described = (room: RoomId, pending: Pending) => ({
  room,
  key: pending.key,
  [pending._tag]: escapeControls(JSON.stringify(contentOf(pending)))
})

const noteAccounts = (states: ReadonlyArray<RoomState>): Effect.Effect<void> =>
  Effect.map(LoggedAccounts, (note) => states.flatMap(accountsIn).forEach(note))

/** Returns a function that runs the handler until it ends the effect, or until the effect `isDue` no longer. */
const handling = Effect.fnUntraced(function*(handler: EffectHandlerService, isDue: (key: string) => boolean) {
  const attempt = attemptOf(yield* CurrentGame, handler, yield* Players)
  const inTurn = Slots.make()
  const report = yield* HookErrors.reporter("failed", Effect.logWarning("effect failed, retrying"))
  const labels = yield* NodeLabels.ofMetrics
  const count = (outcome: string) =>
    Effect.sync(() => metrics.attempts.unsafeUpdate(1, [...labels, MetricLabel.make("outcome", outcome)]))
  const recordsReplays = (yield* CurrentGame).replays !== undefined && (yield* ReplayDatabase) !== null
  return (state: RoomState, stored: Pending): Effect.Effect<Settlement["answer"] | null> => {
    const pending = withWholeResult(stored, recordsReplays ? replayIdOf(state, stored.round) : null)
    const { key } = pending
    const { room } = state
    const hook = ({ result: "onMatchEnd", effect: "onEffect", load: "load" } as const)[pending._tag]
    let number = 0
    const once = Effect.suspend(() =>
      !isDue(key) ? Effect.succeed(null) : attempt(state, pending, { key, room, attempt: ++number }).pipe(
        Effect.tapBoth({ onSuccess: () => count("done"), onFailure: ({ reason }) => count(reason) }),
        Effect.map((value) => ({ ok: true, value }) as const)
      )
    )
    const log = (error: EffectError) =>
      error.reason === "failed"
        ? Effect.annotateLogs(report(error instanceof SettleError ? "settle" : hook, error.detail), {
          room,
          key,
          attempt: number
        })
        : Effect.annotateLogs(Effect.logWarning("effect failed for good"), {
          ...described(room, pending),
          reason: loggable(error.detail)
        })
    return inTurn(room, once).pipe(
      Effect.tapError((error) => Effect.zipRight(noteAccounts([state]), log(error))),
      retry({ schedule: backoff, while: ({ reason }) => reason === "failed" }),
      Effect.catchAll(({ detail }) =>
        Effect.succeed({ ok: false, reason: readable(detail.slice(0, failureLengthMax)) } as const)
      )
    )
  }
})

/** Runs until the scope closes. Does nothing without an `EffectHandler`. */
export const start = Effect.fnUntraced(
  function*(source: Source): Effect.fn.Return<void, never, CurrentGame | Scope.Scope> {
    const handler = yield* EffectHandler
    if (handler === null) return
    const labels = yield* NodeLabels.ofMetrics
    const run = yield* runner("effect delivery")
    const running = new Set<string>()
    let due = new Set<string>()
    let paused = new Set<RoomId>()
    let hosted: ReadonlyArray<RoomState> = []
    const handle = yield* handling(handler, (key) => due.has(key))

    const deliver = Effect.fnUntraced(function*(state: RoomState, pending: Pending) {
      const { lineage, room } = state
      if (pending.seq < lineage.at(-1)!.seq) yield* Effect.sleep(Duration.millis(inheritedAfterMs))
      const answer = yield* handle(state, pending)
      if (answer !== null) {
        while (yield* source.settle(room, { key: pending.key, answer })) {
          yield* Effect.sleep(Duration.millis(settleAgainMs))
        }
      }
      running.delete(pending.key)
    })

    const look = (states: ReadonlyArray<RoomState>): void => {
      hosted = states.filter((state) => Outbox.pendingIn(state).length > 0)
      const before = paused
      paused = new Set(hosted.filter(Outbox.isFull).map(({ room }) => room))
      due = new Set()
      for (const state of hosted) {
        const safeSeq = source.safeSeq(state)
        for (const pending of Outbox.pendingIn(state)) {
          if (pending.seq > safeSeq) break
          due.add(pending.key)
          if (running.has(pending.key)) continue
          running.add(pending.key)
          run(deliver(state, pending))
        }
      }
      for (const room of paused) {
        if (!before.has(room)) {
          run(Effect.annotateLogs(Effect.logWarning("room paused: too many effects are waiting"), { room }))
        }
      }
      metrics.pending.unsafeUpdate(hosted.reduce((sum, state) => sum + Outbox.pendingIn(state).length, 0), labels)
      metrics.paused.unsafeUpdate(paused.size, labels)
    }

    yield* supervised("effect queue", paced(checkEveryMs, idleMs, Effect.map(source.hosted, look)))
    const logAbandoned = Effect.suspend(() =>
      Effect.forEach(
        hosted.flatMap((state) =>
          Outbox.pendingIn(state).filter((pending) => !isLoad(pending)).map((pending) => described(state.room, pending))
        ),
        (effect) => Effect.annotateLogs(Effect.logError("stopped before an effect was handled"), effect)
      ).pipe((lines) => Effect.zipRight(noteAccounts(hosted), lines))
    )
    yield* Effect.addFinalizer(() => Effect.whenEffect(logAbandoned, source.isOnlyHolder))
  }
)
