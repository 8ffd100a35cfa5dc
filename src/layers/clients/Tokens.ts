/** The secrets that identify a seat's player or a sender of actions. */
import { Effect, Random } from "effect"
import { createHash } from "node:crypto"
import type { SeatToken, TokenHash } from "../../protocol/Ids.ts"

/** Generates a random 128-bit seat token. */
export const freshToken: Effect.Effect<SeatToken> = Effect.map(
  Effect.replicateEffect(Random.nextIntBetween(0, 0x10000), 8),
  (parts) => parts.map((part) => part.toString(16).padStart(4, "0")).join("") as SeatToken
)

/** Hashes a seat token. Rooms store only the hash. */
export const hashToken = (token: SeatToken): TokenHash => createHash("sha256").update(token).digest("hex") as TokenHash
