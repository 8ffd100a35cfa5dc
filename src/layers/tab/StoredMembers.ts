/** `MembersStore` in a `Store`, so that a reload does not forget a lock or a removal. */
import { Effect, Layer, Schema } from "effect"
import { StoredMembers } from "../../protocol/Members.ts"
import { MembersStore } from "../../services/network/ClusterMembers.ts"
import { IdentityError } from "../../services/network/NodeIdentity.ts"
import { put, type Store } from "./Store.ts"

const key = "members"

/** Damaged contents stop the node, which would otherwise admit the nodes that were removed. */
export const layer = (store: Store): Layer.Layer<never, IdentityError> =>
  Layer.effect(
    MembersStore,
    Effect.flatMap(store.read(key), ([entry]) => Schema.validate(Schema.NullOr(StoredMembers))(entry?.[1] ?? null))
      .pipe(
        Effect.mapError(() =>
          new IdentityError({
            reason: "corrupt",
            detail: "This tab's list of members cannot be read. Clear the site's data to join as a new player."
          })
        ),
        Effect.map((found) => ({
          found,
          save: (contents: StoredMembers) => Effect.catchAll(store.write([put(key, contents)], true), Effect.logError)
        }))
      )
  )
