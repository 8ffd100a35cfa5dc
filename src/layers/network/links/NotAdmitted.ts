/** The refusal of a node that the cluster is locked against, or has removed. */
import type { Refusal } from "./LinkProtocol.ts"

/** Starts the detail of a refusal by a gate. */
export const notAdmitted = "not admitted: "

export const isNotAdmitted = ({ detail, reason }: Refusal): boolean =>
  reason === "settings" && detail.startsWith(notAdmitted)
