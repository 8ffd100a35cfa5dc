/** Gives a definition's migrations their context. */
import { check as checkValue } from "../../core/data/ClientValues.ts"
import { isContainer } from "../../core/data/StateHash.ts"
import { type FactRules, RoomFacts } from "../../core/room/context/RoomFacts.ts"
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import { type Envelope, turnTimer } from "../../protocol/RuleEnvelope.ts"
import { stateKey } from "../../protocol/StateKey.ts"
import type { Migration } from "../Game.ts"
import { Call } from "./Call.ts"
import type { Upgrade } from "./Form.ts"
import type { Plan } from "./Plan.ts"
import { withFinalResult } from "./Results.ts"
import { checkSynchronous } from "./Transitions.ts"

const checkTimers = ({ lobbyTimers, timers }: Plan, envelope: Envelope): void => {
  for (const { arg, name } of envelope.timers) {
    if (name === turnTimer) continue
    const rule = timers.get(name) ?? lobbyTimers.get(name)
    if (rule === undefined) {
      throw new TypeError(`The timer "${name}" is running, but this version lacks it. Replace it, and call ctx.cancel`)
    }
    const checked = rule.Arg && checkValue("timer's argument", arg, rule.Arg)
    if (typeof checked === "string") throw new TypeError(`The timer "${name}" is running. ${checked}`)
  }
}

export const upgradeOf = (plan: Plan, factRules: FactRules, from: number, upgrade: Upgrade): Migration => {
  const { lobby, state, ...others }: Exclude<Upgrade, Function> = typeof upgrade === "function"
    ? { state: upgrade }
    : upgrade
  const { form } = plan
  const rule = `migrations[${from}]`
  // The next version may have other objects, so the history of their positions begins again.
  const convert = ({ rewind: _, ...old }: Envelope, room: RoomState): Envelope => {
    const kept = old.lobby === null || lobby === undefined ? old.lobby : lobby(old.lobby)
    const isLast = from + 1 === form.version
    const before = {
      ...old,
      lobby: form.lobby?.setup === undefined ? null : kept ?? (isLast ? form.lobby.setup() : null)
    }
    if (before[stateKey] === null) return before
    const call = new Call(plan, before, { rule, kind: "migration" }, new RoomFacts(factRules, room), room)
    const next = call.within(() => state(before[stateKey], call.context))
    checkSynchronous(rule, next)
    if (isLast ? !isContainer(next) : next === undefined) throw new TypeError("It must return the new state")
    const envelope = call.envelopeWith(next)
    if (!isLast) return envelope
    checkTimers(plan, envelope)
    return room.edition === undefined ? withFinalResult(form, envelope) : envelope
  }
  return { ...others, state: convert }
}
