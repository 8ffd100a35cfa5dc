/** The randomness with which a room is opened, or continued in a new epoch. */
import { Effect, Encoding, Random } from "effect"
import type { Seeds } from "../../core/host/sequencer/Opening.ts"
import type { RoomState } from "../../core/room/Room.ts"
import { hasSecrets } from "../../core/room/Secrets.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { RoomSecret } from "../../protocol/Ids.ts"
import { EffectHandler, type EffectHandlerService } from "../../services/host/EffectHandler.ts"

/**
 * Effect's generator has only a 32-bit seed, so this uses the system's. The simulator replaces that with a seeded one.
 */
const random128 = (): string => Encoding.encodeHex(crypto.getRandomValues(new Uint8Array(16)))

export const freshSecret: () => RoomSecret = random128

export const freshNonce = (): number => parseInt(random128().slice(0, 8), 16)

/** A new salt for the keys of a room's effects. Rooms that have no effects to deliver get none, and so no outbox. */
export const saltOf = (game: AnyGame, handler: EffectHandlerService | null, state?: RoomState): Pick<Seeds, "salt"> =>
  game.Effect !== undefined || (game.match && handler?.onMatchEnd) !== undefined || state?.outbox !== undefined ||
    (game.remembers !== undefined && handler !== null)
    ? { salt: random128() }
    : {}

export const freshSeeds = (game: AnyGame): Effect.Effect<Seeds> =>
  Effect.zipWith(Random.nextIntBetween(0, 0xffffffff), EffectHandler, (seed, handler) => (
    {
      seed,
      ...((hasSecrets(game) || game.replays !== undefined) && { secret: freshSecret() }),
      ...saltOf(game, handler)
    }
  ))
