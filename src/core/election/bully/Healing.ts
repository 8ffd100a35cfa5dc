/** Two hosts have found each other. They compare their games, and the lighter one yields. */
import type { HealOffer, HealYield } from "../../../protocol/Bully.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import * as Reigns from "../../../protocol/Reign.ts"
import * as Weight from "../Weight.ts"
import { claim } from "./Claiming.ts"
import type { Draft } from "./Draft.ts"
import { see } from "./Epochs.ts"
import { follows, hosts } from "./State.ts"

/** Peers that have not yet answered a new reign count if they were in a reign that it ended. */
const weightOf = ({ moment, state }: Draft): Weight.Weight => {
  const tabsAt = (node: PeerId): number => 1 + (moment.lightClientsAt?.(node) ?? 0)
  let members = tabsAt(state.self)
  for (const [id, { live, reported }] of state.peers) {
    if (follows(state, id) || (live && state.over.some((ended) => Reigns.equals(ended, reported)))) {
      members += tabsAt(id)
    }
  }
  const { seated, seq } = moment.weight
  const recoveries = state.accepted?.recoveries
  return { seated, seq, members, ...(recoveries !== undefined && { recoveries }) }
}

/** Sends another host the weight of this node's reign, or the verdict that the other reign is lighter. */
export const offerHeal = (draft: Draft, to: PeerId, lighter: Reigns.ReignRef | null = null): void => {
  const { accepted } = draft.state
  if (accepted === null || !hosts(draft.state)) return
  draft.send(to, { _tag: "heal-offer", reign: Reigns.ref(accepted), weight: weightOf(draft), lighter })
}

export const onHealOffer = (draft: Draft, from: PeerId, { lighter, reign, weight }: typeof HealOffer.Type): void => {
  see(draft, reign.epoch)
  const { accepted } = draft.state
  if (!hosts(draft.state) || accepted === null || reign.host !== from) return
  const own = weightOf(draft)
  if (Weight.outranks(own, weight, draft.moment.weight.outranksUpTo)) return offerHeal(draft, from, reign)
  if (Reigns.equals(lighter, accepted)) return yieldTo(draft, from, reign)
  if (Reigns.compare(accepted, reign) < 0) return offerHeal(draft, from)
  // This is the higher reign, which wins a tie.
  return Weight.compare(own, weight) >= 0 ? offerHeal(draft, from, reign) : yieldTo(draft, from, reign)
}

const yieldTo = (draft: Draft, to: PeerId, reign: Reigns.ReignRef): void => {
  draft.send(to, { _tag: "heal-yield", reign: Reigns.ref(draft.state.accepted!), to: reign })
  draft.enter({ _tag: "yielding", to: reign }, draft.timeoutMs("coordinatorMs", [to]))
}

export const onHealYield = (draft: Draft, from: PeerId, message: typeof HealYield.Type): void => {
  const { accepted, phase } = draft.state
  see(draft, message.reign.epoch)
  if (accepted === null || !Reigns.equals(accepted, message.to) || message.reign.host !== from) return
  // Both hosts may have yielded, because their offers crossed. The higher reign then wins.
  const crossed = phase._tag === "yielding" && Reigns.equals(phase.to, message.reign)
    && Reigns.compare(accepted, message.reign) > 0
  if (phase._tag === "hosting" || crossed) claim(draft, "heal", [Reigns.ref(accepted), Reigns.ref(message.reign)])
}
