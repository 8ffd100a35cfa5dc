/** The generator of a rule's context. */
import { Draws, type SecretRandom } from "../../core/SecretRandom.ts"
import type { Dice } from "./Context.ts"

const wordValues = 0x1_0000_0000

/** `drawn` returns the generator's state after the draws so far. The functions need no `this`, so they can be passed on. */
export const diceOf = (random: SecretRandom): { readonly dice: Dice; readonly drawn: () => SecretRandom } => {
  const draws = new Draws(random)
  const int = (min: number, max: number): number => {
    if (!Number.isSafeInteger(min) || !Number.isSafeInteger(max) || min > max || max - min >= wordValues) {
      throw new RangeError(
        `ctx.random needs integers with min <= max, less than 2^32 apart, but got ${min} and ${max}.`
      )
    }
    return min + draws.below(max - min + 1)
  }
  const dice: Dice = {
    int,
    die: (sides = 6) => int(1, sides),
    float: () => draws.below(wordValues) / wordValues,
    pick: (items) => {
      if (items.length === 0) throw new RangeError("ctx.random.pick needs at least one item.")
      return items[draws.below(items.length)]!
    },
    shuffle: (items) => draws.shuffled(items)
  }
  return { dice, drawn: () => draws.next }
}
