import { describe, it } from "vitest"
import { everywhere, onRunners, onServers } from "./fair.ts"

describe.each(["runners", "tabs"] as const)("%s", (way) => {
  it.each(Object.entries(everywhere))("%s", (_, tell) => tell(way))
})

describe("runners", () => {
  it.each(Object.entries(onServers))("%s", (_, tell) => tell("runners"))
  it.each(Object.entries(onRunners))("%s", (_, tell) => tell())
})
