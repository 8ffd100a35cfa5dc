/** Entries of a `Store` that synchronous code replaces without waiting. A slow database skips all but the latest value. */
import { Effect } from "effect"
import { supervised } from "../../services/node/Supervisor.ts"
import { type Change, put, type Store } from "./Store.ts"

export const make = Effect.fnUntraced(function*(store: Store, name: string) {
  const unsaved = new Map<string, Change>()
  const changed = Effect.unsafeMakeLatch(false)
  const save = Effect.suspend(() => {
    const changes = [...unsaved.values()]
    unsaved.clear()
    changed.unsafeClose()
    return changes.length === 0 ? Effect.void : Effect.ignore(store.write(changes, false))
  }).pipe(Effect.uninterruptible)
  yield* Effect.addFinalizer(() => save)
  yield* supervised(name, Effect.forever(changed.whenOpen(save)))
  return {
    /** Undefined if there is no such entry. */
    read: (key: string): Effect.Effect<unknown, Error> =>
      Effect.map(store.read(key), (entries) => new Map(entries).get(key)),
    /** Null removes the entry. Consecutive calls are stored atomically. */
    write: (key: string, value: unknown): void => {
      unsaved.set(key, value === null ? { _tag: "remove", from: key, to: key } : put(key, value))
      changed.unsafeOpen()
    }
  }
})
