/** The scenarios of `mutants.ts`. Each returns whether its promise holds. */
import { Schema } from "effect"
import { Applier } from "../../../src/core/host/faults/Applier.ts"
import { type Development, withDevelopment } from "../../../src/core/host/faults/Development.ts"
import { install, RuleTimeout, timedOut } from "../../../src/core/host/faults/TimeLimit.ts"
import { numbered } from "../../../src/core/room/Room.ts"
import { withoutDraft } from "../../../src/games/form/Marks.ts"
import type { Play } from "../../mutation/Mutant.ts"
import { fail, gameWith, Host, note, type Notes, seated } from "./supervised.ts"

const loop = (): never => {
  throw new RuleTimeout()
}

/** Calls `then` with the next host of a room, after a slow move at the first one. */
const afterSlowTrial = (ending: "returns" | "loops", then: (next: Host) => boolean): boolean => {
  const before = seated()
  const next = new Host(gameWith(), before)
  const first = new Host(gameWith(), before, {
    reportSlow: (...notice) => next.ruleRunner.onSlow("first" as never, ...notice)
  })
  let runs = 0
  const uninstall = install({
    limitMs: 2_000,
    run: (task, count, withinMs, onSlow) => {
      for (let at = 0; at < count; at++) task(at)
      if (++runs > 1) return null
      onSlow()
      return ending === "loops" ? { at: 0, timeout: timedOut(withinMs) } : null
    }
  })
  try {
    first.act("draw")
    return then(next)
  } finally {
    uninstall()
  }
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
    seated({ State: Schema.Array(Schema.String), act: (notes: Notes) => notes.push(7) }).act("move")!.length === 1,
  "an undefined field is missing": () => {
    const host = seated({ act: withoutDraft((notes: Notes) => [{ banner: undefined }, ...notes]) })
    return host.act("clear")!.length === 0 && !("banner" in (host.notes as [object])[0])
  },
  "a suspended room keeps its seats": () => {
    const host = seated({ away: fail })
    host.order({ _tag: "away", seat: 1 })
    return new Host(gameWith(), host.tick(1_000)).tick(2).state.seats.length === 1
  },
  "the next host does not run a loop": () => afterSlowTrial("loops", (next) => next.act("draw") === undefined),
  "nor does it open the room": () =>
    afterSlowTrial("loops", (next) => {
      const { reign, room } = next.state
      const drafts = [{ _tag: "opened", room, seed: 1 } as const]
      return next.ruleRunner.judge([{ room, state: null, drafts, reign }])[0]!.isUndecided
    }),
  "a slow rule that returns releases its room": () =>
    afterSlowTrial("returns", (next) => next.act("draw")?.length === 0),
  "a room does not wait for ever": () => afterSlowTrial("loops", (next) => next.tick(61).act("draw")?.length === 0),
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
