/** `GET /api/rooms`: the open rooms of a cluster. */
import { Schema } from "effect"
import { Name } from "./Ids.ts"
import { RoomSummary } from "./Session.ts"

export const RoomList = Schema.Struct({
  /** Each room, with the name of the runner or server that hosts it. */
  rooms: Schema.Array(Schema.Struct({ ...RoomSummary.fields, runner: Name })),
  /** The names of the runners whose rooms are missing because they did not answer. */
  unanswered: Schema.Array(Name)
})
export type RoomList = typeof RoomList.Type
