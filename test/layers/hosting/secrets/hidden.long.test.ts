import { it } from "vitest"
import { compareGames } from "./hidden.ts"

it.each([["LAN", "tick"], ["quorum", "tick"], ["runners", "tick"], ["runners", "committed"]] as const)(
  "others receive the same bytes whatever the hidden cards are, until one is revealed (%s, %s)",
  compareGames
)
