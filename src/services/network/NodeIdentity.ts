/** This node's identity and the last reign it accepted, both of which may persist across restarts. */
import { Context, type Effect, Schema } from "effect"
import type { KeyPair } from "../../core/network/noise/KeyPair.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type { Reign } from "../../protocol/Reign.ts"
import { DetailedError } from "../node/DetailedError.ts"

/** The identity could not be loaded or saved. `detail` says what to do. */
export class IdentityError extends DetailedError<IdentityError>()("IdentityError", {
  reason: Schema.Literal("locked", "unreadable", "unwritable", "corrupt")
}) {}

/** The first public key that a node has seen for each peer whose id is not the hash of a key. */
export interface PinnedKeys {
  /** The private cluster that they belong to (see `Invitation.keysOf`). */
  readonly topic: string
  readonly keys: ReadonlyArray<readonly [PeerId, string]>
}

export interface Identity {
  readonly peerId: PeerId
  /** The node's display name. */
  readonly name: string
  /**
   * The X25519 key with which the node proves its id in a private cluster.
   * @default a key derived from the invitation and the id, which any other invited node could also derive
   */
  readonly keyPair?: KeyPair | undefined
  /** Increases with each restart that keeps the id. It is 0 for a new id. */
  readonly incarnation: number
  /** The reign accepted before this start, or null. */
  readonly acceptedBefore: Reign | null
  /**
   * Records an accepted reign. Call it before acting on the reign. A persistent identity is synced to disk on return.
   */
  readonly accept: (reign: Reign) => Effect.Effect<void, IdentityError>
  /** The keys that were pinned before this start. */
  readonly pinnedBefore?: PinnedKeys | undefined
  /** Stores the pinned keys. Without it, they last until the node stops. */
  readonly pin?: ((keys: PinnedKeys) => Effect.Effect<void, IdentityError>) | undefined
}

export class NodeIdentity extends Context.Tag("hostless/NodeIdentity")<NodeIdentity, Identity>() {}
