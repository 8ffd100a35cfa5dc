/** Suggestions for misspelt names. */
import { closest, distance } from "fastest-levenshtein"

/** Returns ` Did you mean "play"?` for `plya`, or an empty string if no name is close. */
export const didYouMean = (typed: string, names: ReadonlyArray<string>): string => {
  const name = names.length === 0 ? "" : closest(typed.toLowerCase(), names)
  // Two swapped letters count as two edits.
  return name !== "" && distance(typed.toLowerCase(), name) <= Math.max(1, Math.min(3, name.length / 2))
    ? ` Did you mean ${JSON.stringify(name)}?`
    : ""
}
