/** The safety rules of edits. Each has a mutant. */
import { Either, Schema } from "effect"
import { isDeepStrictEqual } from "node:util"
import { BitWriter, readAll, Unreadable } from "../../../src/core/data/codec/Bits.ts"
import { readLayout, writeLayout } from "../../../src/core/data/codec/Edited.ts"
import { apply } from "../../../src/core/data/Delta.ts"
import type { Play } from "../../mutation/Mutant.ts"
import { carriers } from "./carriers.ts"
import { kinds, large, rollOf } from "./worlds.ts"

export const rules = {
  "reuses bits only for the same base": () => {
    const { read, write } = carriers.private(Schema.Array(kinds.things.Entry))
    const [next, ...bases] = [0, 1, 2].map((x) => Array.from({ length: 20 }, (_, id) => ({ id, x, y: 0 })))
    return bases.every((base) => isDeepStrictEqual(read(write(next, base), base), next))
  },
  "reuses bits only for the same schema": () => {
    const { read, write } = carriers.private(Schema.Tuple(Schema.Array(kinds.things.Entry), Schema.Unknown))
    const [next, base] = [0, 1].map((x) => Array.from({ length: 20 }, (_, id) => ({ id, x, y: 0 })))
    return isDeepStrictEqual(read(write([next, next], [base, base]), [base, base]), [next, next])
  },
  "does not reveal how equal objects were shuffled": () =>
    [3, 52].every((length) => {
      const { write } = carriers.shared(Schema.Array(Schema.Struct({ back: Schema.Int })))
      const deck = Array.from({ length }, (_, card) => ({ back: card % 2 }))
      return [large.shuffle(deck, rollOf(1)), deck.toSpliced(10, 2), deck.toReversed()].every((next) =>
        isDeepStrictEqual(write(next, deck), write(large.copy(next), deck))
      )
    }),
  "rejects edits that multiply their base": () => {
    const out = new BitWriter()
    writeLayout(out, [{ from: 0, length: 9 }, { from: 0, length: 9 }], 9)
    return readAll(out.taken(), (from) => readLayout(from, 9)) instanceof Unreadable
  },
  "rejects patches that multiply their base": () => Either.isLeft(Either.try(() => apply([1], ["a", [0, 1, 0, 1]]))),
  "limits what a short message copies": () => {
    const { read, write } = carriers.shared(Schema.Array(Schema.String))
    const texts = ["a", "b"].map((last) => last.padStart(200_000))
    return read(write(Array.from({ length: 200 }, (_, at) => texts[at % 2]), undefined), undefined) instanceof
      Unreadable
  }
}

export type Rule = keyof typeof rules

export const play: Play<Rule> = (rule) => rules[rule]() ? null : `broken: ${rule}`
