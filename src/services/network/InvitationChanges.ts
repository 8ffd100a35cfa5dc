/**
 * A party of tabs can move to a new invitation while it plays (see `layers/tab/PartyMoves`). `ClusterConfig` has only the
 * first one, so each layer that derives a key from the invitation listens here for the next.
 */
import { Context, Layer } from "effect"
import type { Invitation } from "../../protocol/Invitation.ts"

export interface InvitationChangesService {
  /** Adds a listener for the rest of the node's life. */
  readonly listen: (listener: (invitation: Invitation) => void) => void
  /** Calls all listeners before it returns, so that no layer is behind another. */
  readonly publish: (invitation: Invitation) => void
}

/** By default, a node keeps its invitation. */
export class InvitationChanges extends Context.Reference<InvitationChanges>()("hostless/InvitationChanges", {
  defaultValue: (): InvitationChangesService => ({ listen: () => {}, publish: () => {} })
}) {}

export const layer: Layer.Layer<InvitationChanges> = Layer.sync(InvitationChanges, () => {
  const listeners = new Set<(invitation: Invitation) => void>()
  return {
    listen: (listener) => void listeners.add(listener),
    publish: (invitation) => listeners.forEach((listener) => listener(invitation))
  }
})
