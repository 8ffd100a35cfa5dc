/**
 * What an open page needs to resume after its node restarts: the page's keys and port, and the bots that were added on
 * it.
 */
import { Context, type Effect, Schema } from "effect"
import { Secret } from "../../../protocol/Moving.ts"
import { SavedBot } from "../../../protocol/Tunnel.ts"

const Port = Schema.Int.pipe(Schema.between(0, 65_535))

const Access = Schema.Struct({
  key: Secret,
  ownKey: Secret,
  port: Port,
  /** The port option that led to `port`, or null if none was given. */
  requestedPort: Schema.NullOr(Port)
})
export type Access = typeof Access.Type

export const Contents = Schema.Struct({ access: Schema.NullOr(Access), bots: Schema.Array(SavedBot) })
export type Contents = typeof Contents.Type

export interface Store {
  /** The contents when the node started. */
  readonly found: Contents
  /** Replaces part of the contents. A failure is logged, and the node continues. */
  readonly save: (change: Partial<Contents>) => Effect.Effect<void>
}

/** Null if the node has no data directory. */
export class PageStore extends Context.Reference<PageStore>()("hostless/PageStore", {
  defaultValue: (): Store | null => null
}) {}
