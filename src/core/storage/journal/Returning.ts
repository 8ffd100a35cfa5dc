/** Decides whether a room returns from a log that was set aside, for example until a migration was added. */
import type { Head } from "../../../protocol/Event.ts"
import { laterContinues } from "../../replication/updates/Namesakes.ts"
import { compareHeads, type RoomState } from "../../room/Room.ts"

/**
 * - `superseded`: a later state of the same match is stored, or its end.
 * - `outranked`: another match of this name continues.
 */
export type Verdict = "returns" | "superseded" | "outranked"

/** `rival` and `end` are what the journal has under the room's name. For `isSettled`, see `laterContinues`. */
export const verdictOf = (
  old: RoomState,
  rival: RoomState | undefined,
  end: Head | undefined,
  isSettled: boolean
): Verdict => {
  if (rival?.seed === old.seed) return compareHeads(old, rival) > 0 ? "returns" : "superseded"
  if (end?.seed === old.seed) return "superseded"
  return rival !== undefined && laterContinues(old, rival, isSettled) ? "outranked" : "returns"
}
