import { describe, it } from "vitest"
import { stories } from "./near/stories.ts"

describe("servers", () => {
  it.each(Object.entries(stories))("%s", (_, tell) => tell("servers"))
})

it.each(["runners", "tabs"] as const)(
  "nothing glides after a lost connection or a failover: %s",
  (way) => stories["nothing glides after a lost connection or a failover"](way)
)
