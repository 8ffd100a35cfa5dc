/**
 * Between tabs, players who continue without the others make a second copy of a match. When two copies meet, one in which
 * somebody has played since they parted wins over one in which only time has passed, however long that one's log is.
 *
 * A host that crashes also leaves a second copy, whose last moves its partner never got. Those were never confirmed, and must
 * not undo what the partner has shown since. So they count only if their node vouches for them, or if they are from an epoch
 * that the other copy lacks, which only a player's choice can have begun.
 */
import type { Head } from "../../protocol/Event.ts"
import { equals } from "../../protocol/Reign.ts"
import { contains, type RoomState } from "../room/Room.ts"

/** Adds what `compare` needs to the head of this state. */
export const withPlay = (head: Head, state: RoomState | undefined, isConfirmed: boolean): Head =>
  state?.playedAt === undefined || head.ended === true ? head : {
    ...head,
    play: { seq: state.playedAt, lineage: state.lineage, version: state.rules?.version ?? 0, isConfirmed }
  }

type Play = NonNullable<Head["play"]>

const hasOwnPlay = ({ isConfirmed, lineage, seq }: Play, other: Pick<RoomState, "lineage" | "seq">): boolean => {
  const reign = lineage.findLast((entry) => entry.seq <= seq)?.reign
  if (reign === undefined || contains(other, { reign, seq })) return false
  return isConfirmed || !other.lineage.some((entry) => equals(entry.reign, reign))
}

/**
 * Positive if only `a` has been played since the two parted, and negative if only `b` has. Otherwise it is 0, as it is for
 * other rooms and for other versions of the rules, between which the update decides.
 */
export const compare = (a: Head | undefined, b: Head | undefined): number => {
  if (a?.play === undefined || b?.play === undefined) return 0
  if (a.seed !== b.seed || a.play.version !== b.play.version) return 0
  return Number(hasOwnPlay(a.play, { lineage: b.play.lineage, seq: b.seq })) -
    Number(hasOwnPlay(b.play, { lineage: a.play.lineage, seq: a.seq }))
}
