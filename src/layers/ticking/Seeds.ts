/** The randomness with which a room is opened. */
import { Effect, Encoding, Random } from "effect"
import { hasSecrets } from "../../core/Secrets.ts"
import type { Seeds } from "../../core/sequencer/Opening.ts"
import type { AnyGame } from "../../games/Game.ts"

/**
 * The secret comes from the system's generator, because Effect's has only a 32-bit seed. The simulator replaces the
 * system's generator with a seeded one.
 */
export const freshSeeds = (game: AnyGame): Effect.Effect<Seeds> =>
  Effect.map(
    Random.nextIntBetween(0, 0xffffffff),
    (seed) =>
      hasSecrets(game) ? { seed, secret: Encoding.encodeHex(crypto.getRandomValues(new Uint8Array(16))) } : { seed }
  )
