/** Decides which of two reigns continues when a partition heals. */
import type { HealOffer } from "../../protocol/Bully.ts"
import { compare as compareReigns } from "../../protocol/Reign.ts"

export type Weighed = Pick<typeof HealOffer.Type, "reign" | "weight">

export const recoveriesOf = ({ weight }: Pick<Weighed, "weight">): number => weight.recoveries ?? 0

/**
 * Positive if `a` wins. In order: more manual recoveries, having a seated player, more members, the higher seq, the
 * higher reign. The order is total, so both sides pick the same winner from the same figures.
 */
export const compare = (a: Weighed, b: Weighed): number =>
  recoveriesOf(a) - recoveriesOf(b)
  || Number(a.weight.seated) - Number(b.weight.seated)
  || a.weight.members - b.weight.members
  || a.weight.seq - b.weight.seq
  || compareReigns(a.reign, b.reign)
