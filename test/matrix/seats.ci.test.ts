import { describe, it } from "vitest"
import { inModes } from "./inModes.ts"
import { checkColumn } from "./returns.ts"
import { stories } from "./seats.ts"

inModes(describe)(["peers", "committed", "runners"] as const)("%s", (way) => {
  it.each(
    [
      "a phone that wakes leaves the seat to the laptop",
      "a tab that wakes leaves the seat to its duplicate",
      "a guest signs in and keeps the seat",
      "a retry as another account takes no second seat",
      "a leave outlasts a disconnect",
      "bans follow the seat",
      "the rules get back only after away"
    ] as const
  )("%s", (title) => stories[title](way))
})

inModes(it)(["peers", "runners", "tabs"] as const)(
  "a deadline waits for a pause, until the allowance is spent: %s",
  (way) => stories["a deadline waits for a pause, until the allowance is spent"](way)
)

it("players who are away for 5 s return to what the docs say", () => checkColumn("peers", "For 5 s"))

it("an unusable token is explained", () => stories["an unusable token is explained"]("peers"))

it("players stay present between slow ticks", () => stories["players stay present between slow ticks"]("runners"))
