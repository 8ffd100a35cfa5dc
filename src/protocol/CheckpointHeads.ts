/** The first frame of a checkpoint's body. Only an engine reads it. */
import { Schema } from "effect"
import { Head, roomsMax } from "./Event.ts"

const Heads = Schema.Array(Head).pipe(Schema.maxItems(2 * roomsMax))

export const CheckpointHeads = Schema.Struct({ ends: Heads, blocked: Heads })
