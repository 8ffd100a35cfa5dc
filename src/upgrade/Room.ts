/** Brings a room that any release has stored into the form that the engine knows. */
import type { RecordedGame } from "../core/room/Recorded.ts"
import type { RoomSnapshot } from "../protocol/Event.ts"
import type { RulesId } from "../protocol/RulesId.ts"

/** The rules that stored a room, or only their version. Null leaves a room that names no rules without them. */
export type WrittenBy = RulesId | number | null

/**
 * Call it wherever stored bytes become a room. A room that needs no change is returned as it is, so a second call is harmless.
 *
 * `game` is the one that opens the room, and may have another version than the one that stored it.
 */
export const upgradeRoom = (snapshot: RoomSnapshot, _game: RecordedGame, writtenBy: WrittenBy): RoomSnapshot =>
  snapshot.rules !== undefined || writtenBy === null
    ? snapshot
    // Up to 0.4.0, a room did not name its rules.
    : { ...snapshot, rules: typeof writtenBy === "number" ? { version: writtenBy, oldest: writtenBy } : writtenBy }
