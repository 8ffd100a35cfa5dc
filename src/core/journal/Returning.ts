/** Decides whether a room returns from a log that was set aside, for example until a migration was added. */
import type { Head } from "../../protocol/Event.ts"
import { compareHeads, type RoomState } from "../Room.ts"

/**
 * - `superseded`: a later state of the same match is stored, or its end.
 * - `outranked`: another match of this name continues.
 */
export type Verdict = "returns" | "superseded" | "outranked"

/**
 * `rival` and `end` are what the journal has under the room's name. Of two matches, the one with players continues, or else
 * the longer one. With `yields`, a rival with players always does.
 */
export const verdictOf = (
  old: RoomState,
  rival: RoomState | undefined,
  end: Head | undefined,
  yields: boolean
): Verdict => {
  if (rival?.seed === old.seed) return compareHeads(old, rival) > 0 ? "returns" : "superseded"
  if (end?.seed === old.seed) return "superseded"
  if (rival === undefined) return "returns"
  if (yields && rival.seats.length > 0) return "outranked"
  return (Math.sign(old.seats.length) - Math.sign(rival.seats.length) || old.seq - rival.seq) > 0
    ? "returns"
    : "outranked"
}
