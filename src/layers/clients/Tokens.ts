/** The secrets that identify a seat's player or a sender of actions. */
import { sha256 } from "@noble/hashes/sha2.js"
import { Effect, Encoding, Random } from "effect"
import type { AnyGame } from "../../games/Game.ts"
import type { SeatToken, TokenHash } from "../../protocol/Ids.ts"
import { hasSecrets } from "../../protocol/View.ts"

/** Generates a seat token from Effect's generator, which has only a 32-bit seed. Prefer `tokenFor`. */
export const freshToken: Effect.Effect<SeatToken> = Effect.map(
  Effect.replicateEffect(Random.nextIntBetween(0, 0x10000), 8),
  (parts) => parts.map((part) => part.toString(16).padStart(4, "0")).join("") as SeatToken
)

/** Generates a token for these games. One that unlocks a private view comes from the system's generator. */
export const tokenFor = (...games: ReadonlyArray<AnyGame>): Effect.Effect<SeatToken> =>
  games.some(hasSecrets)
    ? Effect.sync(() => Encoding.encodeHex(crypto.getRandomValues(new Uint8Array(16))) as SeatToken)
    : freshToken

/** Hashes a seat token. Rooms store only the hash. */
export const hashToken = (token: SeatToken): TokenHash =>
  Encoding.encodeHex(sha256(new TextEncoder().encode(token))) as TokenHash
