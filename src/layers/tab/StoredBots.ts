/** `PageStore` in a `Store`, so that the bots which a player has added return after a reload. */
import { Effect, Layer, Schema } from "effect"
import { Contents, PageStore } from "../sessions/PageStore.ts"
import { put, type Store } from "./Store.ts"

const key = "bots"

/** If the entry cannot be read, it stays as it is, and the match continues without its bots. */
export const layer = (store: Store): Layer.Layer<never> =>
  Layer.effect(
    PageStore,
    Effect.flatMap(store.read(key), ([entry]) => Schema.validate(Contents.fields.bots)(entry?.[1] ?? [])).pipe(
      Effect.map((found) => ({
        found: { access: null, bots: found },
        save: ({ bots }: Partial<Contents>) =>
          bots === undefined ? Effect.void : Effect.catchAll(store.write([put(key, bots)], false), Effect.logError)
      })),
      Effect.catchAll((error) => Effect.as(Effect.logWarning("cannot read this tab's bots", error), null))
    )
  )
