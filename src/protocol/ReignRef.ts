/** The part of `Reign.ts` that clients use too. A page need not download the rest. */
import { Schema } from "effect"
import { Epoch, PeerId } from "./Ids.ts"

export { equals } from "./SameReign.ts"

/** The maximum number of nodes in a cluster. */
export const membersMax = 64

/** Identifies a reign. A node accepts at most one host per epoch. */
export const ReignRef = Schema.Struct({ epoch: Epoch, host: PeerId })
export type ReignRef = typeof ReignRef.Type
