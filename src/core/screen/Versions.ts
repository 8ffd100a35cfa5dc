/** Compares a client's version of the game with a node's welcome. */
import type { Welcome } from "../../protocol/Session.ts"

/** `outdated` is final. After `behind`, the client tries another node. */
export interface Mismatch {
  readonly _tag: "outdated" | "behind"
  readonly detail: string
}

/** `isOwn` is false if the client has only taken `ours` from its first node, whose page it probably is. */
export const mismatchOf = (ours: number, isOwn: boolean, node: typeof Welcome.Type): Mismatch | null => {
  const { deploy, game, gameVersion = ours } = node
  const { inForce = 0, lacksRules, undone = 0, version } = deploy ?? { version: gameVersion, inForce: gameVersion }
  const found = (_tag: Mismatch["_tag"], theirs: number, advice: string): Mismatch => (
    { _tag, detail: `The node runs ${game} version ${theirs}, but this app has version ${ours}. ${advice}` }
  )
  // A node's own page would come back unchanged from a reload.
  if (lacksRules && !(isOwn && ours < inForce)) return null
  if (ours < inForce || (ours > version && ours <= undone)) {
    return found("outdated", inForce, "Reload or update the app.")
  }
  return ours === version ? null : found("behind", version, ours > version ? "Update the node." : "It has no host yet.")
}
