/** The public keys that a runner or gateway has found in its own database. Only their owners may link with it. */
import { Context, type Effect } from "effect"
import type { Verdict } from "../../core/cluster/KeyRing.ts"

/** Keys are in hex. */
export interface TrustedKeysService {
  /** Registers a key of this process, and keeps it registered. If the database is slow or down, it returns before that. */
  readonly register: (key: string) => Effect.Effect<void>
  /** Whether the key was in the database when that was last read. A process opens no link until its own is. */
  readonly has: (key: string) => boolean
  /** Whether a peer with this key may link. A `pending` verdict starts a lookup. */
  readonly judge: (key: string) => Verdict
  /** Reports that a peer has not found this process's key, which may have been lost from the database. */
  readonly recheck: () => void
}

/** Null for a node without a database. Otherwise its links are encrypted, with or without an invitation. */
export class TrustedKeys extends Context.Reference<TrustedKeys>()("hostless/TrustedKeys", {
  defaultValue: (): TrustedKeysService | null => null
}) {}
