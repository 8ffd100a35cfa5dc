/** What the cards of the linked party mean for one tab's own role. */
import type { Card, Plan } from "../../../protocol/Card.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { isSame } from "../../host/RulesId.ts"
import { isEligible, wantedBy } from "./Fitness.ts"

export interface PartyView {
  readonly own: Card
  readonly others: ReadonlyArray<Card>
  readonly host: PeerId | null
}

/**
 * A replaced host may still have a plan on its card. A light client cannot tell which host is the current one, because it
 * may still be linked with a replica that has crashed.
 */
const plansOf = ({ host, others, own }: PartyView): ReadonlyArray<Plan> =>
  [own, ...others].flatMap((card) => card.host === host || own.role === "light" ? card.plan ?? [] : [])

/** The role that the tab has been asked to take, if any. */
export const orderFor = (party: PartyView): "replica" | "light" | null => {
  const { others, own } = party
  if (wantedBy([own, ...others]) === Infinity) return "replica"
  const plans = plansOf(party)
  if (plans.some(({ promoted }) => promoted.includes(own.id))) return "replica"
  return plans.some(({ demoted }) => demoted.includes(own.id)) ? "light" : null
}

/** Whether a light newcomer can tell that there is no vacancy for it. */
export const staysLight = (party: PartyView): boolean => {
  const { host, others, own } = party
  if (host === null || own.role !== "light") return false
  const promoted = new Set(plansOf(party).flatMap((plan) => plan.promoted))
  const engines = others.filter(({ id, role, rules }) =>
    isSame(rules, own.rules) && (role !== "light" || promoted.has(id))
  )
  return engines.length >= wantedBy([own, ...others]) || !isEligible(own, engines)
}

/** Whether a replica that wants to stop should first let a light client take the match. */
export const awaitsSuccessor = ({ others, own }: PartyView): boolean => {
  const staying = others.filter(({ isLeaving }) => !isLeaving)
  return own.role === "replica" && own.host !== undefined && !staying.some(({ holdsMatch }) => holdsMatch)
    && staying.some(({ lacksEngine, rules }) => !lacksEngine && isSame(rules, own.rules))
}
