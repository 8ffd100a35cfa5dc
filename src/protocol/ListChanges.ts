/** A list of rooms, described by its changes from the previous one. `core/client/session/RoomChanges` makes and applies them. */
import { Schema } from "effect"
import { Count } from "./Ids.ts"

/** The new list, in order: runs of the old one as `[from, count]`, old rooms with other players, and whole rooms. */
export const listChangesOf = <Room extends Schema.Schema.Any>(room: Room) =>
  Schema.Array(Schema.Union(Schema.Tuple(Count, Count), Schema.Struct({ at: Count, players: Count }), room))
