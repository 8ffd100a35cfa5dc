import { describe, it } from "vitest"
import { everywhere, ofSpectators, onServers, withAccounts } from "./fair.ts"

describe.each(["peers", "Raft"] as const)("%s", (way) => {
  it.each(Object.entries({ ...everywhere, ...ofSpectators, ...onServers, ...withAccounts }))(
    "%s",
    (_, tell) => tell(way)
  )
})
