/** The scenarios of `mutants.ts`. Each returns whether its promise holds. */
import { Schema } from "effect"
import { Applier } from "../../../src/core/faults/Applier.ts"
import { RuleTimeout } from "../../../src/core/faults/TimeLimit.ts"
import { numbered } from "../../../src/core/Room.ts"
import type { Play } from "../../mutation/Mutant.ts"
import { fail, gameWith, Host, seated } from "./supervised.ts"

const loop = (): never => {
  throw new RuleTimeout()
}

const scenarios = {
  "an invalid result is refused": () =>
    seated({ State: Schema.Array(Schema.String), onAction: () => [7] }).act("move")!.length === 1,
  "a suspended room keeps its seats": () => {
    const host = seated({ away: fail })
    host.order({ _tag: "away", seat: 1 })
    return new Host(gameWith(), host.tick(1_000)).tick(2).state.seats.length === 1
  },
  "a process retries a room once": () => seated({ step: fail }).tick(9).failures.length === 1,
  "a loop is not retried under the same rules": () =>
    new Host(gameWith({ step: loop }), seated({ step: loop }).tick()).tick(9).failures.length === 0,
  "an earlier release gets no verdict": () => {
    const host = seated({ step: fail })
    host.supervisor.olderPeers.add("old" as never)
    return host.tick().state.suspended === undefined
  },
  "a follower does not end a room by itself": () => {
    const { state } = seated()
    const tick = numbered({ _tag: "tick", inputs: [] }, state)
    return new Applier(gameWith({ step: fail })).apply(state, tick, state.reign) === "failed"
  }
}

export type Scenario = keyof typeof scenarios

export const play: Play<Scenario> = (scenario) => scenarios[scenario]() ? null : `broken: ${scenario}`
