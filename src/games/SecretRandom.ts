/** The generator for hidden information, together with the schema for storing it in a game's state. */
import { Schema } from "effect"
import type { SecretRandom } from "../core/data/SecretRandom.ts"
import { RoomSecret } from "../protocol/Ids.ts"

export { forTest, nextInt, type SecretRandom, shuffle } from "../core/data/SecretRandom.ts"

/** The schema of the generator's state. Use it in `State`, never in a view. */
const State: Schema.Schema<SecretRandom> = Schema.Struct({ key: RoomSecret, drawn: Schema.NonNegativeInt })

export { State as Schema }
