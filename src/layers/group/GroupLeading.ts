/** The steps of a group's leader: adding and removing members one at a time, and merging with other groups. */
import { Effect } from "effect"
import * as Changes from "../../core/group/Changes.ts"
import * as Meeting from "../../core/group/Meeting.ts"
import { weightOf } from "../../core/group/PeerReports.ts"
import { isSameMatch } from "../../core/group/Regrouping.ts"
import type { Join } from "../../protocol/Group.ts"
import type { GroupId, PeerId } from "../../protocol/Ids.ts"
import type { GroupMembership } from "./GroupMembership.ts"
import * as GroupNotes from "./GroupNotes.ts"
import { againMs, type GroupState } from "./GroupState.ts"

/** After asking another group to dissolve into this one, this group will not dissolve into it for this long. */
const boundMs = 3_000

export const make = (state: GroupState) => {
  const { peers, links, look, nowMs, options, self } = state
  const isHere = (peer: PeerId): boolean => state.isHere(peer)

  /** The pending join requests that may be granted now. */
  const asksOf = (mine: GroupMembership): ReadonlyMap<PeerId, Join> => {
    const asks = new Map<PeerId, Join>()
    for (const [peer, join] of peers.asks) {
      const isOver = !isHere(peer) || state.isLeaving(peer) || join.group !== mine.group ||
        (join.stage !== "fresh" && mine.voters.includes(peer))
      if (isOver) peers.asks.delete(peer)
      else if (state.guard.mayJoin(join.accepted, join.given)) asks.set(peer, join)
    }
    return asks
  }

  /** When two groups meet, the lighter one (see `Meeting`) dissolves into the other. */
  const meet = Effect.fnUntraced(function*(mine: GroupMembership) {
    const own = state.presence()
    const weight = weightOf(own)!
    // Groups of one match are not weighed: its newest host continues.
    const rivals = new Map([...peers.sights].filter(([, sight]) => !isSameMatch(own.stake, sight?.stake)))
    const outranksUpTo = state.guard.outranksUpTo?.()
    const { lighter } = peers
    peers.lighter = null
    if (
      lighter?.message.lighter.group === mine.group && !Meeting.outranks(weight, lighter.message.heavier, outranksUpTo)
    ) {
      const { group } = lighter.message.heavier
      if (peers.sights.get(lighter.from)?.group === group && !peers.dissolved.has(group)) dissolve(mine, group)
    }
    for (const step of Meeting.next(weight, rivals, peers.dissolved, outranksUpTo)) {
      if (step._tag === "tell") {
        if (!state.isDue(`lighter ${step.lighter.group}`, againMs)) continue
        yield* links.send(step.to, "group", { _tag: "lighter", lighter: step.lighter, heavier: step.heavier })
      } else if (!state.wasDone(`lighter ${step.into}`, boundMs)) dissolve(mine, step.into)
    }
  })

  /** Appends the dissolve entry. It is repeated, since it can be lost if the leader changes before it commits. */
  const dissolve = (mine: GroupMembership, into: GroupId): void => {
    if (state.isDue(`dissolve ${mine.group}`, againMs)) mine.node.note(GroupNotes.dissolved(into))
  }

  return Effect.fnUntraced(function*(mine: GroupMembership) {
    state.hasGiven = false
    const { node } = mine
    const others = [...mine.voters, ...mine.learners].filter((member) => member !== self)
    const absences = peers.absences(others, isHere, nowMs())
    for (const member of others) if (state.isLeaving(member)) absences.set(member, { how: "leaving", forMs: 0 })
    yield* state.renew(others.filter((peer) => isHere(peer) && node.raft.followers.get(peer)?.active === false))
    yield* meet(mine)
    // The next reign must also be above those of nodes that do not ask to join: members, and nodes with a newer log.
    for (const sight of peers.sights.values()) {
      if (sight === null) continue
      const isStranded = sight.leader === null && isSameMatch(state.stake, sight.stake)
      if (sight.group === mine.group || isStranded) {
        state.guard.mayJoin(sight.stake?.reign ?? sight.accepted ?? null, false)
      }
    }
    if (!mine.isSettled) return
    const { learners, voters } = mine
    const hasCaughtUp = (peer: PeerId) => node.hasCaughtUp(peer) && state.guard.mayChange([...voters, peer])
    const step = Changes.next(
      { self, voters, learners, asks: asksOf(mine), absences, hasCaughtUp },
      options.removeAfterMs
    )
    if (step === null) return
    if (step._tag === "welcome") {
      peers.asks.delete(step.peer)
      const { commit, term } = node.raft
      yield* links.send(step.peer, "group", { _tag: "welcome", group: mine.group, term, index: commit })
      return look()
    }
    const after = Changes.votersAfter(voters, step.change)
    if (after.length !== voters.length && !state.guard.mayChange(after)) return
    if (!node.change(step.change)) return
    if (step.change._tag !== "remove") peers.asks.delete(step.change.node)
    yield* Effect.logDebug(`${step.change._tag} ${step.change.node} in group ${mine.group}`)
  })
}
