/** Decides which of two games continues when they meet, after a split or because they were founded separately. */
import type { Weight as OnWire } from "../../protocol/Bully.ts"

export type Weight = OnWire

/** Positive if `a` wins. In order: more manual recoveries, having a seated player, more members, the higher seq. */
export const compare = (a: Weight, b: Weight): number =>
  (a.recoveries ?? 0) - (b.recoveries ?? 0)
  || Number(a.seated) - Number(b.seated)
  || a.members - b.members
  || a.seq - b.seq

/**
 * Whether this side's stored match wins over the other's, which has only just begun (see `ColdStart.outranksUpTo`). Only
 * this side knows that, so it overrules the other's verdict.
 */
export const outranks = (own: Weight, other: Weight, outranksUpTo = -1): boolean =>
  other.seq <= outranksUpTo && (other.recoveries ?? 0) <= (own.recoveries ?? 0)
