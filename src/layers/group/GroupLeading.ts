/** The steps of a group's leader: adding and removing members one at a time, and merging with other groups. */
import { Effect } from "effect"
import * as Changes from "../../core/group/Changes.ts"
import { seesCluster } from "../../core/group/Founding.ts"
import * as Listed from "../../core/group/Listed.ts"
import { isSameMatch } from "../../core/group/Regrouping.ts"
import * as Roster from "../../core/group/Roster.ts"
import type { Join } from "../../protocol/Group.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import * as GroupMeeting from "./GroupMeeting.ts"
import type { GroupMembership } from "./GroupMembership.ts"
import { againMs, type GroupState } from "./GroupState.ts"

export const make = (state: GroupState, announce: Effect.Effect<unknown>) => {
  const meet = GroupMeeting.make(state, announce)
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

  const absencesOf = (others: ReadonlyArray<PeerId>): ReadonlyMap<PeerId, Changes.Absence> => {
    const absences = peers.absences(others, isHere, nowMs())
    for (const member of others) if (state.isLeaving(member)) absences.set(member, { how: "leaving", forMs: 0 })
    for (const [member, { forMs }] of absences) {
      if (peers.known.get(member)?.isDurable ?? state.isDurable) absences.set(member, { how: "kept", forMs })
    }
    return absences
  }

  /** The roster that must be in the log before the next step. */
  const rosterFor = (mine: GroupMembership, step: Changes.Step | null, absences: Changes.Situation["absences"]) => {
    const [{ roster }, { members }, { change }] = [mine.notes, state, peers]
    if (!state.protectsPlay || state.isFounding) return roster
    peers.change = null
    const isAsked = change?.group === mine.group && !Roster.includes(roster, change)
    const changed = isAsked ? Roster.changed(roster, change, members) : Roster.tidied(roster, members)
    if (typeof changed !== "string" && changed !== roster) return changed
    if (step?._tag !== "change" || step.change._tag !== "voter") return roster
    const absent = members.voters.filter((voter) => absences.has(voter))
      .sort((a, b) => absences.get(b)!.forMs - absences.get(a)!.forMs)
    return Roster.beforePromoting(roster, step.change.node, absent, members)
  }

  /** Until a group has its first host, there is nothing that a new voter could lack. */
  const mayChange = (mine: GroupMembership, voters: ReadonlyArray<PeerId>): boolean =>
    (state.isFounding && !mine.mayBegin) || state.guard.mayChange(voters)

  return Effect.fnUntraced(function*(mine: GroupMembership) {
    state.hasGiven = false
    const { node } = mine
    const others = [...mine.voters, ...mine.learners].filter((member) => member !== self)
    const absences = absencesOf(others)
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
    if (!mine.isSettled || !mine.isEstablished || !mine.hasAppliedRoster || mine.isPaused) return
    const { learners, notes: { roster }, voters } = mine
    if (state.isFounding && !seesCluster(peers.sights)) {
      const staying = voters.filter((voter) => peers.sights.get(voter)?.group === mine.group)
      mine.mayBegin ||= Listed.mayBegin(state.countListed(staying), nowMs() - state.sinceMs)
    }
    const hasCaughtUp = (peer: PeerId) => node.hasCaughtUp(peer) && mayChange(mine, [...voters, peer])
    const step = Changes.next(
      { self, voters, learners, asks: asksOf(mine), absences, roster, hasCaughtUp },
      options.removeAfterMs
    )
    const due = rosterFor(mine, step, absences)
    if (due !== roster) return mine.appendRoster(due)
    if (step === null) return
    if (step._tag === "transfer") {
      if (state.isDue("transfer", 4 * againMs)) node.transfer(step.peer)
      return
    }
    if (step._tag === "welcome") {
      peers.asks.delete(step.peer)
      const { commit, term } = node.raft
      yield* links.send(step.peer, "group", { _tag: "welcome", group: mine.group, term, index: commit })
      return look()
    }
    const after = Changes.votersAfter(voters, step.change)
    if (after.length !== voters.length && !mayChange(mine, after)) return
    if (!node.change(step.change)) return
    if (step.change._tag !== "remove") peers.asks.delete(step.change.node)
    yield* Effect.logDebug(`${step.change._tag} ${step.change.node} in group ${mine.group}`)
  })
}
