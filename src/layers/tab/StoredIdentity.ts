/** A tab's identity in a `Store`: its key, from which its id follows, and the reign that it has accepted. */
import { Effect, Encoding, Schema } from "effect"
import { idOfKey } from "../../core/network/noise/KeyedId.ts"
import { keyPairOf } from "../../core/network/noise/KeyPair.ts"
import { Count, type TokenHash } from "../../protocol/Ids.ts"
import { deriveKey } from "../../protocol/Invitation.ts"
import { compare, Reign, storedPartOf } from "../../protocol/Reign.ts"
import { tooNew } from "../../protocol/StoredFormat.ts"
import { type Identity, IdentityError } from "../../services/network/NodeIdentity.ts"
import { SecureRandom } from "../../services/network/SecureRandom.ts"
import { put, type Store } from "./Store.ts"

const key = "identity"
const format = 1

const Kept = Schema.Struct({
  format: Schema.Literal(format),
  secret: Schema.Uint8ArrayFromSelf,
  incarnation: Count,
  reign: Schema.NullOr(Reign)
})
type Kept = typeof Kept.Type

const read = Effect.fnUntraced(function*(store: Store): Effect.fn.Return<Kept | null, IdentityError> {
  const [[, found] = []] = yield* Effect.mapError(
    store.read(key),
    ({ message }) => new IdentityError({ reason: "unreadable", detail: message })
  )
  if (found === undefined || Schema.is(Kept)(found)) return found ?? null
  const detail = tooNew("This tab's saved game", Number((found as Partial<Kept> | null)?.format) || format, format)
    ?? "This tab's saved game is damaged. Clear the site's data to join as a new player."
  return yield* new IdentityError({ reason: "corrupt", detail })
})

/** Also returns the node's `Moderator` value. The node's name is `label` and the start of its id. */
export const make = Effect.fnUntraced(function*(store: Store, label: string) {
  const save = (kept: Kept) =>
    Effect.mapError(
      store.write([put(key, kept)], true),
      ({ message }) => new IdentityError({ reason: "unwritable", detail: message })
    )
  const before = yield* read(store)
  let kept: Kept = before === null
    ? { format, secret: (yield* SecureRandom)(32), incarnation: 1, reign: null }
    : { ...before, incarnation: before.incarnation + 1 }
  yield* save(kept)

  const keyPair = keyPairOf(kept.secret)
  const peerId = idOfKey(keyPair.publicKey)
  const oneAtATime = (yield* Effect.makeSemaphore(1)).withPermits(1)
  const accept = Effect.fnUntraced(function*(accepted: Reign) {
    const reign = storedPartOf(accepted)
    if (kept.reign !== null && compare(reign, kept.reign) < 0) return
    yield* save({ ...kept, reign })
    kept = { ...kept, reign }
  })
  const identity: Identity = {
    peerId,
    keyPair,
    name: `${label}-${peerId.slice(0, 4)}`,
    incarnation: kept.incarnation,
    // Each run of the engine is a start.
    get acceptedBefore() {
      return kept.reign
    },
    accept: (reign) => oneAtATime(Effect.uninterruptible(accept(reign)))
  }
  return { identity, moderator: Encoding.encodeHex(deriveKey(kept.secret, "moderator")) as TokenHash }
})
