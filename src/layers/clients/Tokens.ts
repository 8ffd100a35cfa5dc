/** The secrets that identify a seat's player or a sender of actions. */
import { Effect, Encoding } from "effect"
import type { TokenStore } from "../../core/client/session/TokenChain.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { SeatToken } from "../../protocol/Ids.ts"
import type { TokenChain } from "../../protocol/SeatTokens.ts"

export { hashToken } from "../../core/room/SeatTokens.ts"

/** From the system's secure generator, which the simulator replaces with a seeded one. */
export const randomBytes = (length: number): Uint8Array => crypto.getRandomValues(new Uint8Array(length))

export const randomToken = (): SeatToken => Encoding.encodeHex(randomBytes(16)) as SeatToken

/** Generates a seat token: 128 bits from the system's secure generator. */
export const freshToken: Effect.Effect<SeatToken> = Effect.sync(randomToken)

/** The same as `freshToken`, for every game. */
export const tokenFor = (..._games: ReadonlyArray<AnyGame>): Effect.Effect<SeatToken> => freshToken

/** Keeps a seat's tokens for as long as the process runs. */
export const tokensInMemory = (): TokenStore => {
  let kept: TokenChain | null = null
  return { read: () => kept, write: (chain) => void (kept = chain) }
}
