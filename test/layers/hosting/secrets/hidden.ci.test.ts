/** `hidden.long.test.ts` repeats this for the other kinds of cluster. */
import { it } from "vitest"
import { compareGames } from "./hidden.ts"

it("others receive the same bytes whatever the hidden cards are, until one is revealed", () =>
  compareGames("committed", "committed"))
