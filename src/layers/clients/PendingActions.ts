/** Connects the callers of `action` with the results that an `ActionQueue` reports. */
import { Effect, Exit } from "effect"
import type { Settled } from "../../core/client/session/ActionQueue.ts"
import { ActionError } from "../../services/clients/GameClient.ts"

export class PendingActions {
  private readonly callers = new Map<number, (result: Effect.Effect<void, ActionError>) => void>()
  private lastId = 0

  /** Calls `queue` with a new id, and waits until that id is settled. */
  await(queue: (id: number) => void): Effect.Effect<void, ActionError> {
    return Effect.async((resume) => {
      const id = ++this.lastId
      this.callers.set(id, resume)
      queue(id)
    })
  }

  readonly settle = ({ error, id }: Settled): void => {
    this.callers.get(id)?.(error === null ? Exit.void : Exit.fail(new ActionError(error)))
    this.callers.delete(id)
  }
}
