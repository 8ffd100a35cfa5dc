import { describe, it } from "vitest"
import { everywhere, onServers } from "./fair.ts"

describe.each(["servers", "Raft"] as const)("%s", (way) => {
  it.each(Object.entries({ ...everywhere, ...onServers }))("%s", (_, tell) => tell(way))
})
