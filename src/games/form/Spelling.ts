/** Suggests the name that a developer probably meant. */
import { distance } from "fastest-levenshtein"

/** Makes `onJoin`, `joins` and `jion` equal to `join`, which is too short for an edit distance. */
const lettersOf = (name: string): string => name.toLowerCase().replace(/^on|s$/g, "").split("").sort().join("")

/** A sentence with a leading space, or nothing if no name is close. */
export const likely = (given: unknown, known: Iterable<string>): string => {
  const name = String(given)
  const scored = [...known].map((one) => ({
    one,
    // Names with the same letters come first, and the closest among them.
    edits: distance(name.toLowerCase(), one.toLowerCase()) / (lettersOf(one) === lettersOf(name) ? 100 : 1)
  }))
  const [best] = scored.filter(({ edits, one }) => edits <= Math.max(1, one.length / 3)).sort((a, b) =>
    a.edits - b.edits
  )
  return best === undefined ? "" : ` Did you mean "${best.one}"?`
}
