/** The refusal of a node that a private cluster is locked against, or has removed. */
import type { Refusal } from "../../../core/network/MemberRoster.ts"
import type { RefusalReason } from "../../../protocol/Handshake.ts"

export const notAdmitted: Readonly<Record<Refusal, string>> = {
  removed: "The moderator has removed this node from the cluster.",
  locked: "The cluster is locked. Ask its moderator to run \"hostless members unlock\"."
}

export const isNotAdmitted = (reason: RefusalReason): reason is Refusal => reason === "locked" || reason === "removed"
