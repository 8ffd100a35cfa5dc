/** Carries out what `core/group/Regrouping` decides: moving to the group of the match's host, or starting a new one. */
import { Effect } from "effect"
import * as Regrouping from "../../core/group/Regrouping.ts"
import type { GroupLifecycle } from "./GroupLifecycle.ts"
import type { GroupMembership } from "./GroupMembership.ts"
import type { GroupState } from "./GroupState.ts"

/** A new group is started only after this long without a host, which leaves time for an ordinary election. */
const regroupAfterMs = 400
/** The invited nodes have this long to enter the new group before another is started. */
const regroupEveryMs = 3_000

/** The returned step yields true if this node is changing groups, and has nothing else to do in its present one. */
export const make = (state: GroupState, { freshId, join, resume }: GroupLifecycle) => {
  const { links, nowMs, peers } = state
  let dueSinceMs: number | null = null

  return Effect.fnUntraced(function*(mine: GroupMembership) {
    const { regroup, welcome } = peers
    peers.regroup = peers.welcome = null
    const { situation } = state
    const { stake } = situation.mine
    if (stake === undefined) return false
    if (regroup !== null && regroup.group !== mine.group && Regrouping.accepts(stake, regroup.stake)) {
      return yield* Effect.as(resume(regroup.group, regroup.stake.reign), true)
    }

    const target = Regrouping.hostToJoin(situation, mine.node.raft.commit === 0)
    if (target !== null) {
      const isGiven = !Regrouping.isSameMatch(stake, peers.sights.get(target.host)?.stake)
      if (welcome?.message.group === target.group) {
        state.hasGiven = isGiven
        yield* join(welcome.from, welcome.message)
      } else yield* state.ask(target.host, target.group, "fresh", isGiven)
      return true
    }

    const invited = Regrouping.toInvite(situation)
    dueSinceMs = invited.length === 0 ? null : dueSinceMs ?? nowMs()
    if (dueSinceMs === null || nowMs() - dueSinceMs < regroupAfterMs) return false
    if (!state.isDue("regroup", regroupEveryMs)) return false
    const group = yield* freshId
    yield* links.broadcast(invited, "group", { _tag: "regroup", group, stake })
    yield* resume(group, stake.reign)
    state.membership?.node.campaign()
    return true
  })
}
