/** Applies stored events again, with rules that may have been edited since. */
import type { RoomId } from "../../protocol/Ids.ts"
import type { Run } from "../codec/Logs.ts"
import { attempt, attemptEach, Failed, RuleTimeout } from "../faults/TimeLimit.ts"
import * as Room from "../Room.ts"
import { after } from "./Recorded.ts"

/** A loop in `step` affects every room, and each would delay the start by a whole time limit. */
const patientLoopsMax = 3

/** Stops at an event that does not follow. The host has applied the events of a tried log, so a failure must not end its room. */
const statesAfter = (game: Room.AnyRules, from: Room.RoomState | undefined, { events }: Run): Array<Room.RoomState> => {
  const states: Array<Room.RoomState> = []
  for (const event of events) {
    const state = states.at(-1) ?? from
    if (state === undefined || state.ended || event.seq !== state.seq + 1) break
    const next = state.isTried === true ? Room.apply(game, state, event, state.reign) : after(game, state, event)
    states.push(next as Room.RoomState)
  }
  return states
}

export class Reapplying {
  /** What the rules have thrown in each room. It gets no more events while it is listed here. */
  readonly failures = new Map<RoomId, unknown>()
  private loops = 0

  /** The events of each room whose rules do not fail, with the state after each. */
  apply(
    game: Room.AnyRules,
    runs: ReadonlyArray<Run>,
    stateOf: (room: RoomId) => Room.RoomState | undefined
  ): ReadonlyArray<Run & { readonly states: ReadonlyArray<Room.RoomState> }> {
    const joined = new Map<RoomId, Run>()
    for (const { events, room } of runs) {
      if (!this.failures.has(room)) joined.set(room, { room, events: [...joined.get(room)?.events ?? [], ...events] })
    }
    const all = [...joined.values()]
    const tasks = all.map((run) => () => statesAfter(game, stateOf(run.room), run))
    return attemptEach(tasks, "brief").flatMap((first, at) => {
      const needsTime = isLoop(first) && this.loops < patientLoopsMax
      const states = needsTime ? attempt(tasks[at]!) : first
      if (!(states instanceof Failed)) return [{ ...all[at]!, states }]
      if (isLoop(states)) this.loops++
      this.failures.set(all[at]!.room, states.thrown)
      return []
    })
  }
}

const isLoop = (result: unknown): boolean => result instanceof Failed && result.thrown instanceof RuleTimeout
