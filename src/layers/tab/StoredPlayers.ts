/** `PlayerRecords` in a `Store`, so that absent players keep their names and seats through a reload of this tab. */
import { Effect, Schema } from "effect"
import { PlayerRecords } from "../../core/tab/PlayerRecords.ts"
import { StoredPlayers } from "../../protocol/Party.ts"
import { organ, repeatedly } from "../../services/node/Organs.ts"
import { put, type Store } from "./Store.ts"

const key = "players"

/** Damaged records are no reason to stop the node, because each tab that returns sends its own again. */
export const make = Effect.fnUntraced(function*(store: Store) {
  const found = yield* store.read(key).pipe(
    Effect.flatMap(([entry]) => Schema.validate(StoredPlayers)(entry?.[1] ?? [])),
    Effect.catchAll((error) =>
      Effect.as(Effect.logWarning("cannot read the names and seats of absent players", error), [])
    )
  )
  const [players, changed] = [new PlayerRecords(found), yield* Effect.makeLatch(false)]
  let saved = JSON.stringify(found)
  const write = Effect.suspend(() => {
    changed.unsafeClose()
    const { stored } = players
    if (saved === (saved = JSON.stringify(stored))) return Effect.void
    return Effect.catchAll(store.write([put(key, stored)], false), Effect.logError)
  })
  yield* organ("player records", repeatedly(changed.whenOpen(write)))
  return { players, save: (): void => changed.unsafeOpen() }
})
