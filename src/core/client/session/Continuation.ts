/** Compares the logs behind two views. */
import { equals } from "../../../protocol/SameReign.ts"
import type { RoomView } from "../../../protocol/View.ts"

type Position = Pick<RoomView, "lineage" | "seq">

/**
 * Whether a view's log contains all events behind an earlier view. Also false if the lineage does not reach back that
 * far.
 */
export const continues = (before: Position, { lineage, seq }: Position): boolean => {
  const { reign } = before.lineage.at(-1)!
  const at = lineage.findIndex((entry) => equals(entry.reign, reign))
  return at >= 0 && before.seq <= seq && before.seq >= lineage[at]!.seq &&
    before.seq < (lineage[at + 1]?.seq ?? Infinity)
}
