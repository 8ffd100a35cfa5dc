/** Runs a scenario of the voters, and returns its finding or null. */
import { Effect, Logger, LogLevel, type Scope } from "effect"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import type { Play } from "../../../mutation/Mutant.ts"
import { scenarios } from "./scenarios.ts"
import { situations } from "./situations.ts"

export type Scenario = keyof typeof scenarios | keyof typeof situations

const isSituation = (name: Scenario): name is keyof typeof situations => name in situations

export const play: Play<Scenario> = (name, variation) => {
  if (isSituation(name)) return situations[name]()
  const scenario: Effect.Effect<void, unknown, Scope.Scope> = scenarios[name]
  const finding = Effect.match(scenario, {
    onSuccess: () => null,
    onFailure: (error) => typeof error === "string" ? error : `settles: ${JSON.stringify(error)}`
  })
  return VirtualTime.runSync(Logger.withMinimumLogLevel(finding, LogLevel.None), { seed: variation + 1 })
}
