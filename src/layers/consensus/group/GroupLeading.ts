/** The steps of a group's leader: adding and removing members one at a time, and merging with other groups. */
import { Effect } from "effect"
import * as Changes from "../../../core/election/group/Changes.ts"
import { seesCluster } from "../../../core/election/group/Founding.ts"
import * as Listed from "../../../core/election/group/Listed.ts"
import * as Meeting from "../../../core/election/group/Meeting.ts"
import { weightOf } from "../../../core/election/group/PeerReports.ts"
import { isSameMatch } from "../../../core/election/group/Regrouping.ts"
import * as Roster from "../../../core/election/group/Roster.ts"
import type { Join } from "../../../protocol/Group.ts"
import type { GroupId, PeerId } from "../../../protocol/Ids.ts"
import type { GroupMembership } from "./GroupMembership.ts"
import * as GroupNotes from "./GroupNotes.ts"
import { againMs, type GroupState } from "./GroupState.ts"

/** After asking another group to dissolve into this one, this group will not dissolve into it for this long. */
const boundMs = 3_000

/**
 * Carries out what `core/election/group/Meeting` decides when a leader meets another group.
 *
 * `announce` reports this node's membership to the group's user.
 */
const makeMeeting = (state: GroupState, announce: Effect.Effect<unknown>) => {
  const { links, peers } = state

  /** A move could be acknowledged before the entry commits, so the host pauses first and then looks for play again. */
  const yieldTo = Effect.fnUntraced(function*(membership: GroupMembership, into: GroupId) {
    const { applied, raft } = membership.node
    const { term } = raft
    membership.pausedInTerm = term
    yield* announce
    yield* state.guard.left
    const isUnplayed = applied.index >= raft.lastIndex && !state.hasPlay()
    if (!isUnplayed || raft.term !== term || !membership.node.note(GroupNotes.dissolved(into))) {
      membership.pausedInTerm = null
    } else if (state.cluster !== undefined) {
      yield* Effect.logWarning(
        `Cluster ${state.cluster} has met another one. It holds no play, so its servers join that.`
      )
    }
  })

  /** Appends the dissolve entry. It is repeated, since it can be lost if the leader changes before it commits. */
  const dissolve = (membership: GroupMembership, into: GroupId): Effect.Effect<unknown> => {
    if (membership.isPaused || !state.isDue(`dissolve ${membership.group}`, againMs)) return Effect.void
    if (state.protectsPlay) return yieldTo(membership, into)
    return Effect.sync(() => membership.node.note(GroupNotes.dissolved(into)))
  }

  return Effect.fnUntraced(function*(membership: GroupMembership) {
    const own = state.presence()
    const weight = weightOf(own)!
    // Groups of one match are not weighed: its newest host continues.
    const rivals = new Map([...peers.sights].filter(([, sight]) => !isSameMatch(own.stake, sight?.stake)))
    const { lighter } = peers
    peers.lighter = null
    for (const [peer, sight] of state.protectsPlay ? rivals : []) {
      if (sight?.leader !== peer || !state.isOtherGroup(sight.group)) continue
      const verdict = Meeting.verdict(own.phase, sight.phase)
      if (verdict === "yield" && state.isHere(peer)) return yield* dissolve(membership, sight.group!)
      if (verdict !== "weigh") rivals.delete(peer)
    }
    const outranksUpTo = state.guard.outranksUpTo()
    if (
      lighter?.message.lighter.group === membership.group &&
      !Meeting.outranks(weight, lighter.message.heavier, outranksUpTo)
    ) {
      const { group } = lighter.message.heavier
      const sight = rivals.get(lighter.from)
      if (sight?.group === group && sight.leader === lighter.from && !peers.dissolved.has(group)) {
        yield* dissolve(membership, group)
      }
    }
    for (const step of Meeting.next(weight, rivals, peers.dissolved, outranksUpTo)) {
      if (step._tag === "tell") {
        if (!state.isDue(`lighter ${step.lighter.group}`, againMs)) continue
        yield* links.send(step.to, "group", { _tag: "lighter", lighter: step.lighter, heavier: step.heavier })
      } else if (!state.wasDone(`lighter ${step.into}`, boundMs)) yield* dissolve(membership, step.into)
    }
  })
}

export const make = (state: GroupState, announce: Effect.Effect<unknown>) => {
  const meet = makeMeeting(state, announce)
  const { peers, links, look, nowMs, options, self } = state
  const isHere = (peer: PeerId): boolean => state.isHere(peer)

  /** The pending join requests that may be granted now. */
  const asksOf = (membership: GroupMembership): ReadonlyMap<PeerId, Join> => {
    const asks = new Map<PeerId, Join>()
    for (const [peer, join] of peers.asks) {
      const isOver = !isHere(peer) || state.isLeaving(peer) || join.group !== membership.group ||
        (join.stage !== "fresh" && membership.voters.includes(peer))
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
  const rosterFor = (
    membership: GroupMembership,
    step: Changes.Step | null,
    absences: Changes.Situation["absences"]
  ) => {
    const { roster } = membership.notes
    const { members } = state
    const { change } = peers
    if (!state.protectsPlay || state.isFounding) return roster
    peers.change = null
    const isAsked = change?.group === membership.group && !Roster.includes(roster, change)
    const changed = isAsked ? Roster.changed(roster, change, members) : Roster.tidied(roster, members)
    if (typeof changed !== "string" && changed !== roster) return changed
    if (step?._tag !== "change" || step.change._tag !== "voter") return roster
    const absent = members.voters.filter((voter) => absences.has(voter))
      .sort((a, b) => absences.get(b)!.forMs - absences.get(a)!.forMs)
    return Roster.beforePromoting(roster, step.change.node, absent, members)
  }

  /** Until a group has its first host, there is nothing that a new voter could lack. */
  const mayChange = (membership: GroupMembership, voters: ReadonlyArray<PeerId>): boolean =>
    (state.isFounding && !membership.mayBegin) || state.guard.mayChange(voters)

  return Effect.fnUntraced(function*(membership: GroupMembership) {
    state.hasGiven = false
    const { node } = membership
    const others = [...membership.voters, ...membership.learners].filter((member) => member !== self)
    const absences = absencesOf(others)
    yield* state.renew(others.filter((peer) => isHere(peer) && node.raft.followers.get(peer)?.active === false))
    yield* meet(membership)
    // The next reign must also be above those of nodes that do not ask to join: members, and nodes with a newer log.
    for (const sight of peers.sights.values()) {
      if (sight === null) continue
      const isStranded = sight.leader === null && isSameMatch(state.stake, sight.stake)
      if (sight.group === membership.group || isStranded) {
        state.guard.mayJoin(sight.stake?.reign ?? sight.accepted ?? null, false)
      }
    }
    if (!membership.isSettled || !membership.isEstablished || !membership.hasAppliedRoster || membership.isPaused) {
      return
    }
    const { learners, notes: { roster }, voters } = membership
    if (state.isFounding && !seesCluster(peers.sights)) {
      const staying = voters.filter((voter) => peers.sights.get(voter)?.group === membership.group)
      membership.mayBegin ||= Listed.mayBegin(state.countListed(staying), nowMs() - state.sinceMs)
    }
    const hasCaughtUp = (peer: PeerId) => node.hasCaughtUp(peer) && mayChange(membership, [...voters, peer])
    const step = Changes.next(
      { self, voters, learners, asks: asksOf(membership), absences, roster, hasCaughtUp },
      options.removeAfterMs
    )
    const due = rosterFor(membership, step, absences)
    if (due !== roster) return membership.appendRoster(due)
    if (step === null) return
    if (step._tag === "transfer") {
      if (state.isDue("transfer", 4 * againMs)) node.transfer(step.peer)
      return
    }
    if (step._tag === "welcome") {
      peers.asks.delete(step.peer)
      const { commit, term } = node.raft
      yield* links.send(step.peer, "group", { _tag: "welcome", group: membership.group, term, index: commit })
      return look()
    }
    const after = Changes.votersAfter(voters, step.change)
    if (after.length !== voters.length && !mayChange(membership, after)) return
    if (!node.change(step.change)) return
    if (step.change._tag !== "remove") peers.asks.delete(step.change.node)
    yield* Effect.logDebug(`${step.change._tag} ${step.change.node} in group ${membership.group}`)
  })
}
