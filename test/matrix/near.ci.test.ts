import { describe, it } from "vitest"
import { stories } from "./near/stories.ts"

describe("peers", () => {
  it.each(Object.entries(stories))("%s", (_, tell) => tell("peers"))
})

it.each(["runners", "tabs"] as const)(
  "nothing glides after a lost connection or a failover: %s",
  (way) => stories["nothing glides after a lost connection or a failover"](way)
)
