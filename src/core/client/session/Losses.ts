/**
 * Makes sure that every rollback is reported to the player. Normally the node reports it, but a node from the other
 * side of a partition lost nothing, so then the client must report it itself.
 */

/** How long before or after the rolled-back view a node's report may arrive. */
export const lossReportedWithinMs = 500

export interface Losses {
  /** A rollback that has not been reported: how many ticks it undid, and when the client will report it itself. */
  readonly owed: { readonly ticks: number; readonly atMs: number } | null
  /** When a report arrived ahead of its rollback. Each report covers one later rollback. */
  readonly aheadAtMs: number
}

/** The initial state for a room. */
export const none: Losses = { owed: null, aheadAtMs: -Infinity }

/** Records that a node reported a loss. */
export const reported = ({ aheadAtMs, owed }: Losses, nowMs: number): Losses => ({
  owed: null,
  aheadAtMs: owed === null ? nowMs : aheadAtMs
})

/** Records that a view has undone this many ticks. */
export const setBack = ({ aheadAtMs, owed }: Losses, ticks: number, nowMs: number): Losses => ({
  owed: owed ?? (aheadAtMs >= nowMs - lossReportedWithinMs ? null : { ticks, atMs: nowMs + lossReportedWithinMs }),
  aheadAtMs: -Infinity
})

/** The ticks of a rollback that the client must report now, or null. */
export const due = (losses: Losses, nowMs: number): readonly [losses: Losses, ticks: number | null] =>
  losses.owed === null || nowMs < losses.owed.atMs
    ? [losses, null]
    : [{ ...losses, owed: null }, losses.owed.ticks]
