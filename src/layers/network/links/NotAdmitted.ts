/** The refusal of a node that a private cluster is locked against, or has removed. */
import type { Refusal } from "../../../core/network/MemberRoster.ts"
import type { RefusalReason } from "../../../protocol/Handshake.ts"

export const notAdmitted: Readonly<Record<Refusal, string>> = {
  removed: "The moderator has removed this node from the cluster.",
  locked: "The cluster is locked. Ask its moderator to run \"hostless members unlock\"."
}

/** A party of tabs also locks out the nodes that cannot move to its new link. */
export const notAdmittedByTabs: typeof notAdmitted = {
  ...notAdmitted,
  locked: "The game is locked, or has moved to a new link. Ask its moderator to unlock it, or for the new link."
}

export const isNotAdmitted = (reason: RefusalReason): reason is Refusal => reason === "locked" || reason === "removed"
