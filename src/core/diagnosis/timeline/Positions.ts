/** A room's state as the inspector shows it. */
import type { Position } from "../../../protocol/Inspection.ts"
import { describe } from "../../data/text/Thrown.ts"
import { attempt, Failed, RuleTimeout } from "../../host/faults/TimeLimit.ts"
import { ownState } from "../../room/context/OwnState.ts"
import { pendingIn } from "../../room/Outbox.ts"
import type { AnyRules, RoomState } from "../../room/Room.ts"
import { privateView, sharedView } from "../../room/Secrets.ts"
import { isVacant } from "../../room/Vacancies.ts"

/** `looping` has the rules that do not return, and gains any that are found. Each call of one would stall the node. */
export const positionOf = (rules: AnyRules, state: RoomState, looping: Set<string>): Position => {
  const { clock, game, match, paused, seats, time } = state
  const problems = new Set<string>()
  const viewOf = (rule: string, compute: () => unknown): unknown => {
    const view = looping.has(rule) ? new Failed("It does not return.") : attempt(compute)
    if (!(view instanceof Failed)) return view ?? null
    if (view.thrown instanceof RuleTimeout) looping.add(rule)
    problems.add(`${rule} has failed: ${describe(view.thrown, 1)}`)
    return null
  }
  return {
    tick: clock,
    stage: match?.stage ?? null,
    state: ownState(game),
    view: viewOf("view", () => sharedView(rules, game)),
    seats: seats.map((record) => ({
      seat: record.seat,
      name: record.profile.name,
      account: record.account?.id ?? null,
      isBot: record.profile.bot === true,
      isAway: record.awaySince !== null,
      isVacant: isVacant(record),
      privateView: rules.privateView ? viewOf("privateView", () => privateView(rules, state, record.seat)) : null
    })),
    effects: (paused?.waiting ?? pendingIn(state)).filter((one) => one._tag !== "load")
      .map((one) => ({ key: one.key, ...one._tag === "effect" ? { effect: one.effect } : { result: one.result } })),
    deadlineInMs: time?.deadlineMs == null ? null : Math.max(0, Math.round(time.deadlineMs - time.elapsedMs)),
    problems: [...problems]
  }
}
