/** The scenarios of members, seats and thin clients, which run both as tests and against mutants. */
import { type Effect, Logger, LogLevel, type Scope } from "effect"
import { AssertionError } from "node:assert"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import type { Play } from "../../../mutation/Mutant.ts"
import { removal } from "./removal.ts"
import { seats } from "./seats.ts"
import { thinClients } from "./thinClients.ts"

export const scenarios = { ...removal, ...seats, ...thinClients }
export type Scenario = keyof typeof scenarios

/** The scenarios that are cheap enough for `npm test`. */
export const quick: ReadonlyArray<Scenario> = [
  "a lock survives a restart of every node",
  "a seat moves only with its current token, which the node that it leaves does not know",
  "a seat of a committed game moves only with its current token",
  "a server welcomes only clients with its player key, and neither side falls back to plain text",
  "a player cannot pose as a server",
  "replayed, altered and plain datagrams are all rejected",
  "a recorded handshake does not open another connection"
]

export const run = (scenario: Scenario, seed = 1): void => {
  const effect: Effect.Effect<void, unknown, Scope.Scope> = scenarios[scenario]
  VirtualTime.runSync(Logger.withMinimumLogLevel(effect, LogLevel.Error), { seed })
}

export const play: Play<Scenario> = (scenario, variation) => {
  try {
    run(scenario, variation + 1)
    return null
  } catch (error) {
    if (error instanceof AssertionError) return `members: ${error.message}`
    throw error
  }
}
