import { describe, it } from "vitest"
import { everywhere, ofSpectators, onRunners, onServers, withAccounts, withFailingEffects } from "./fair.ts"
import { inModes } from "./inModes.ts"

describe.each(["runners", "tabs"] as const)("%s", (way) => {
  it.each(Object.entries({ ...everywhere, ...ofSpectators }))("%s", (_, tell) => tell(way))
})

describe("runners", () => {
  it.each(Object.entries({ ...onServers, ...withAccounts }))("%s", (_, tell) => tell("runners"))
  it.each(Object.entries(onRunners))("%s", (_, tell) => tell())
})

inModes(it)([["runners", 1], ["peers", 4_000], ["committed", 1]] as const)(
  "%s: one player's failing effects of length %i hold up nobody else",
  withFailingEffects
)
