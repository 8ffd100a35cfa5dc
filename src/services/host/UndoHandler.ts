/** Tells a backend what `--undo-version` withdraws. A room is undone only once the handler has succeeded or refused. */
import { Context, type Effect } from "effect"
import type { Withdrawal } from "../../core/replication/updates/Withdrawal.ts"
import type { EffectError } from "./EffectHandler.ts"

export type { Withdrawal }

/** The server file's `onUndo`. */
export class UndoHandler extends Context.Reference<UndoHandler>()("hostless/UndoHandler", {
  defaultValue: (): ((withdrawal: Withdrawal) => Effect.Effect<unknown, EffectError>) | null => null
}) {}
