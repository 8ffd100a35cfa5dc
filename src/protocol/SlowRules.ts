/** A node's notice that its rules have been running in a room for a while, or have now returned. */
import { Schema } from "effect"
import { RoomId } from "./Ids.ts"

export const SlowRules = Schema.Struct({ room: RoomId, isRunning: Schema.Boolean })
export type SlowRules = typeof SlowRules.Type
