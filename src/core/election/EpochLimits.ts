/**
 * Limits which epochs a node accepts from its peers. Epochs have a maximum (`countMax`), so a forged message that
 * jumped to it would stop the cluster for good.
 *
 * Any epoch up to half the maximum is accepted, so clusters can merge however far apart their epochs are. Above that,
 * one message raises a node's epoch by at most `stepMax`. If a liar reports 2⁴⁷ to a node, that node's next epoch is
 * just above it, and all nodes accept it and its successors because none is more than a step ahead. A liar that claims
 * a new epoch ten times a second (`claimEveryMs`) needs 155 days to reach the maximum.
 */
import { countMax } from "../../protocol/Ids.ts"

export const stepMax = 2 ** 20

/** The highest epoch that a node at epoch `own` accepts in a claim. */
export const claimMax = (own: number): number => Math.max(countMax / 2, own) + stepMax

/**
 * The highest reported epoch that a node tries to outbid. It is far enough below `claimMax` that peers accept the
 * node's own claims, including retries.
 */
export const wordMax = (own: number): number => Math.max(countMax / 2, own + stepMax / 2)

/** The rate limit for a peer's claims: one per interval, after an initial burst. */
export const claimEveryMs = 100
/** The burst size for claims. A host starts a new reign with every membership change, so many can come at once. */
export const claimsAtOnce = 64
