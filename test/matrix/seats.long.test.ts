import { describe, it } from "vitest"
import { checkColumn, columns } from "./returns.ts"
import { stories } from "./seats.ts"

describe.each(["peers", "runners"] as const)("%s", (way) => {
  it.each(columns)("absent players return to what the docs say: %s", (column) => checkColumn(way, column))
})

it.each(["peers", "committed", "runners"] as const)(
  "a code and its creator's seat last ten minutes: %s",
  (way) => stories["a code and its creator's seat last ten minutes"](way)
)
