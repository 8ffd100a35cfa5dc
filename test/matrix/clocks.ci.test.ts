import { describe, it } from "vitest"
import { stories } from "./clocks.ts"

describe.each(["servers", "runners"] as const)("%s", (way) => {
  it.each(Object.entries(stories))("%s", (_, tell) => tell(way))
})

it.each(["Raft", "Raft runners"] as const)(
  "the host expires an awake room, and is killed: %s",
  (way) => stories["the host expires an awake room, and is killed"](way)
)
