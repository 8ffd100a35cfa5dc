import { describe, it } from "vitest"
import { stories } from "./clocks.ts"
import { inModes } from "./inModes.ts"

inModes(describe)(["peers", "runners"] as const)("%s", (way) => {
  it.each(Object.entries(stories))("%s", (_, tell) => tell(way))
})

it("the host expires an awake room, and is killed: Raft", () =>
  stories["the host expires an awake room, and is killed"]("Raft"))
