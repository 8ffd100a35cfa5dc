/** Carries out what `core/election/group/Regrouping` decides: moving to the group of the match's host, or starting a new one. */
import { Effect } from "effect"
import * as Regrouping from "../../../core/election/group/Regrouping.ts"
import type { GroupId } from "../../../protocol/Ids.ts"
import type { GroupLifecycle } from "./GroupLifecycle.ts"
import type { GroupMembership } from "./GroupMembership.ts"
import type { GroupState } from "./GroupState.ts"

/** The invited nodes have this long to react before another group is started. */
const regroupEveryMs = 3_000

/** The returned step yields true if this node is changing groups, and has nothing else to do in its present one. */
export const make = (state: GroupState, { freshId, join, leave, resume }: GroupLifecycle) => {
  const { links, nowMs, peers } = state
  /** Since when a new group has been called for. */
  let due: { readonly group: GroupId; readonly patienceMs: number; readonly sinceMs: number } | null = null

  return Effect.fnUntraced(function*(membership: GroupMembership) {
    const { regroup, welcome } = peers
    peers.regroup = peers.welcome = null
    const { situation } = state
    const { stake } = situation.own
    if (stake === undefined) return false
    if (regroup !== null && regroup.group !== membership.group && Regrouping.accepts(stake, regroup.stake)) {
      // The old host's events can arrive until this node has left, and may make its log newer than the inviter's.
      yield* leave(membership)
      if (Regrouping.accepts(state.stake, regroup.stake)) yield* resume(regroup.group, regroup.stake.reign)
      return true
    }

    const isAdrift = membership.node.raft.commit === 0 && !(state.isDurable && state.hasPlay())
    const target = Regrouping.hostToJoin(situation, isAdrift)
    if (target !== null) {
      const isGiven = !Regrouping.isSameMatch(stake, peers.sights.get(target.host)?.stake)
      if (welcome?.message.group === target.group) {
        state.hasGiven = isGiven
        yield* join(welcome.from, welcome.message)
      } else yield* state.ask(target.host, target.group, "fresh", isGiven)
      return true
    }

    const invited = Regrouping.toInvite(situation)
    const patienceMs = Regrouping.patienceMs(situation)
    if (invited.length === 0 || due?.patienceMs !== patienceMs || due.group !== membership.group) {
      due = invited.length === 0 ? null : { group: membership.group, patienceMs, sinceMs: nowMs() }
    }
    if (due === null || nowMs() - due.sinceMs < patienceMs || !state.isDue("regroup", regroupEveryMs)) return false
    yield* leave(membership)
    const group = yield* freshId
    const final = state.stake ?? stake
    yield* links.broadcast(invited, "group", { _tag: "regroup", group, stake: final })
    yield* resume(group, final.reign)
    state.membership?.node.campaign()
    return true
  })
}
