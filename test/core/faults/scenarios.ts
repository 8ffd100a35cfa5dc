/** The scenarios of `mutants.ts`. Each returns whether its promise holds. */
import { Schema } from "effect"
import { Applier } from "../../../src/core/faults/Applier.ts"
import { type Development, withDevelopment } from "../../../src/core/faults/Development.ts"
import { RuleTimeout } from "../../../src/core/faults/TimeLimit.ts"
import { numbered } from "../../../src/core/Room.ts"
import type { Play } from "../../mutation/Mutant.ts"
import { fail, gameWith, Host, note, seated } from "./supervised.ts"

const loop = (): never => {
  throw new RuleTimeout()
}

/** Whether a dev node's room stands still with this status, and continues afterwards. */
const waitsWhile = (status: ReturnType<Development["status"]>): boolean => {
  const hooks: Development = { status: () => status, trying: (...given) => given[3](), showing: fail, failed: fail }
  const host = new Host(withDevelopment(gameWith({ step: note("step") }), hooks), seated())
  const { game } = host.state
  const hasWaited = host.tick(9).state.game === game && host.state.suspended?.atMs !== host.ms
  status = "running"
  return hasWaited && host.tick(2).state.game !== game
}

const scenarios = {
  "a room waits for broken code": () => waitsWhile("broken"),
  "a room waits until all nodes have switched": () => waitsWhile("switching"),
  "an invalid result is refused": () =>
    seated({ State: Schema.Array(Schema.String), onAction: () => [7] }).act("move")!.length === 1,
  "an undefined field is missing": () => {
    const host = seated({ onAction: () => [{ banner: undefined }] })
    return host.act("clear")!.length === 0 && !("banner" in (host.state.game as [object])[0])
  },
  "a suspended room keeps its seats": () => {
    const host = seated({ away: fail })
    host.order({ _tag: "away", seat: 1 })
    return new Host(gameWith(), host.tick(1_000)).tick(2).state.seats.length === 1
  },
  "a process retries a room once": () => seated({ step: fail }).tick(9).failures.length === 1,
  "a loop is not retried under the same rules": () =>
    new Host(gameWith({ step: loop }), seated({ step: loop }).tick()).tick(9).failures.length === 0,
  "a follower does not end a room by itself": () => {
    const { state } = seated()
    const tick = numbered({ _tag: "tick", inputs: [] }, state)
    return new Applier(gameWith({ step: fail })).apply(state, tick, state.reign) === "failed"
  }
}

export type Scenario = keyof typeof scenarios

export const play: Play<Scenario> = (scenario) => scenarios[scenario]() ? null : `broken: ${scenario}`
