/** Applies stored events again. Rules without a fingerprint may have been edited since. */
import type { Event } from "../../protocol/Event.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { attemptEach, Failed, RuleTimeout } from "../faults/TimeLimit.ts"
import type { Folded } from "../replica/CheckedStates.ts"
import * as Room from "../Room.ts"
import { after } from "./Recorded.ts"

/** A loop in `step` affects every room, and each would delay the start by a whole time limit. */
const patientLoopsMax = 3

/** The host has applied the events of a tried log, so a failure must not end its room. */
const next = (game: Room.AnyRules, state: Room.RoomState, event: Event): Room.RoomState =>
  state.isTried === true ? Room.apply(game, state, event, state.reign) as Room.RoomState : after(game, state, event)

export class Reapplying {
  /** What the rules have thrown in each room. */
  readonly failures = new Map<RoomId, unknown>()
  private loops = 0

  /** Applies consecutive events, until the room ends or its rules fail. */
  apply(game: Room.AnyRules, from: Room.RoomState, events: ReadonlyArray<Event>): ReadonlyArray<Folded> {
    const states = [from]
    const tasks = events.map((event, at) => () => {
      if (states[at]?.ended === false) states[at + 1] = next(game, states[at], event)
    })
    const failed = attemptEach(tasks, this.loops < patientLoopsMax ? "usual" : "brief")
      .find((result) => result instanceof Failed)
    if (failed !== undefined) this.failures.set(from.room, failed.thrown)
    if (failed?.thrown instanceof RuleTimeout) this.loops++
    return states.slice(1).map((state, at) => ({ before: states[at]!, event: events[at]!, state }))
  }
}
