/** A tab's membership of the pair, in its `Store`. */
import { Effect, Schema } from "effect"
import { Membership } from "../../protocol/Pair.ts"
import { PairingState } from "../../services/tab/Pairing.ts"
import { type Change, put, type Store } from "./Store.ts"

const key = "pair"
const out: Membership = { _tag: "out" }

/** For a database that has missed writes, and so may lack what this tab has shown or consented to. */
export const forget: Change = put(key, out)

/** A tab whose record is damaged is no member, and so waits for the others or for its player's choice. */
export const make = (store: Store): Effect.Effect<PairingState> =>
  store.read(key).pipe(
    Effect.flatMap((entries) => Schema.validate(Schema.UndefinedOr(Membership))(new Map(entries).get(key))),
    Effect.catchAll((error) => Effect.as(Effect.logWarning("cannot read this tab's record of its pair", error), out)),
    Effect.map((found) => new PairingState(found ?? null, (next) => Effect.orDie(store.write([put(key, next)], true))))
  )
