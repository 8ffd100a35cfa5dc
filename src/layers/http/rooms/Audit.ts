/** The audit log: one line for each call that changes or exports a room. It holds no contents, and no account's id. */
import { Cause, Effect, Exit, FiberRef, LogLevel, Option, Record } from "effect"
import { pseudonymOf } from "../../../core/data/text/Pseudonyms.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { idOfRoom } from "../../../protocol/Unlisted.ts"
import type { CallName } from "../../../services/backend/CallArguments.ts"
import type { RoomsError } from "../../../services/clients/RoomsError.ts"

/** Texts are logged as pseudonyms, because even a key may contain an account's id. */
export type Notes = Readonly<Record<string, string | number | boolean | null | undefined>>

/** A call that has timed out, or whose caller has gone, may still take effect. */
const outcomeOf = (exit: Exit.Exit<unknown, RoomsError>): string => {
  if (Exit.isSuccess(exit)) return Object(exit.value).isRepeat === true ? "repeat" : "done"
  const reason = Option.getOrUndefined(Cause.failureOption(exit.cause))?.reason
  return reason === undefined || reason === "unavailable" ? "unknown" : reason
}

/** `serve` logs only warnings by default, and an audit log must not depend on remembering a flag. */
const line = Effect.locallyWith(
  Effect.logInfo("backend call"),
  FiberRef.currentMinimumLogLevel,
  (level) => level._tag === "Warning" ? LogLevel.Info : level
)

export const audited =
  (call: CallName | "backup" | "restore", room: RoomId | null, notes: Notes = {}) =>
  <A>(work: Effect.Effect<A, RoomsError>): Effect.Effect<A, RoomsError> =>
    Effect.onExit(work, (exit) =>
      Effect.annotateLogs(line, {
        call,
        ...(room !== null && { id: idOfRoom(room), room }),
        ...Record.map(
          Record.filter(notes, (value) => value !== undefined),
          (value) => typeof value === "string" ? pseudonymOf(value) : value
        ),
        outcome: outcomeOf(exit)
      }))
