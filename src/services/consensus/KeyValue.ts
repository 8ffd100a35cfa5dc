/** A replicated key-value store. */
import { Context, type Effect, Schema } from "effect"
import type { Json } from "../../protocol/KeyValue.ts"
import { DetailedError } from "../node/DetailedError.ts"
import type { RaftLogError } from "./RaftLog.ts"

/**
 * The operation failed and changed nothing.
 * - `no-such-key`: the key has no value.
 * - `mismatch`: the key's value differs from the expected one.
 * - `full`: the store is at capacity and rejects any write that would grow it.
 */
export class KeyValueError extends DetailedError<KeyValueError>()("KeyValueError", {
  reason: Schema.Literal("no-such-key", "mismatch", "full")
}) {}

/**
 * Operations are linearizable (Herlihy & Wing): each takes effect at a single moment between its call and its return.
 * One that fails with `unknown-outcome` or `stopped` may take effect at any time, or never. Reads can fail with any
 * `RaftLogError` and never change anything.
 */
export interface KeyValueService {
  readonly read: (key: Json) => Effect.Effect<Json, KeyValueError | RaftLogError>
  /** Sets a key. The key and value together must fit in one `RaftLog` command. */
  readonly write: (key: Json, value: Json) => Effect.Effect<void, KeyValueError | RaftLogError>
  /** Sets a key to `to` if its value is `from`. With `create`, also sets a key that has no value. */
  readonly compareAndSet: (
    key: Json,
    from: Json,
    to: Json,
    options: { readonly create: boolean }
  ) => Effect.Effect<void, KeyValueError | RaftLogError>
}

export class KeyValue extends Context.Tag("hostless/KeyValue")<KeyValue, KeyValueService>() {}
