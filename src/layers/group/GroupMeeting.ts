/** Carries out what `core/group/Meeting` decides when a leader meets another group. */
import { Effect } from "effect"
import * as Meeting from "../../core/group/Meeting.ts"
import { weightOf } from "../../core/group/PeerReports.ts"
import { isSameMatch } from "../../core/group/Regrouping.ts"
import type { GroupId } from "../../protocol/Ids.ts"
import type { GroupMembership } from "./GroupMembership.ts"
import * as GroupNotes from "./GroupNotes.ts"
import { againMs, type GroupState } from "./GroupState.ts"

/** After asking another group to dissolve into this one, this group will not dissolve into it for this long. */
const boundMs = 3_000

/** `announce` reports this node's membership to the group's user. */
export const make = (state: GroupState, announce: Effect.Effect<unknown>) => {
  const { links, peers } = state

  /** A move could be acknowledged before the entry commits, so the host pauses first and then looks for play again. */
  const yieldTo = Effect.fnUntraced(function*(mine: GroupMembership, into: GroupId) {
    const { applied, raft } = mine.node
    const { term } = raft
    mine.pausedInTerm = term
    yield* announce
    yield* state.guard.left
    const isUnplayed = applied.index >= raft.lastIndex && !state.hasPlay()
    if (!isUnplayed || raft.term !== term || !mine.node.note(GroupNotes.dissolved(into))) mine.pausedInTerm = null
    else if (state.cluster !== undefined) {
      yield* Effect.logWarning(
        `Cluster ${state.cluster} has met another one. It holds no play, so its servers join that.`
      )
    }
  })

  /** Appends the dissolve entry. It is repeated, since it can be lost if the leader changes before it commits. */
  const dissolve = (mine: GroupMembership, into: GroupId): Effect.Effect<unknown> => {
    if (mine.isPaused || !state.isDue(`dissolve ${mine.group}`, againMs)) return Effect.void
    return state.protectsPlay ? yieldTo(mine, into) : Effect.sync(() => mine.node.note(GroupNotes.dissolved(into)))
  }

  return Effect.fnUntraced(function*(mine: GroupMembership) {
    const own = state.presence()
    const weight = weightOf(own)!
    // Groups of one match are not weighed: its newest host continues.
    const rivals = new Map([...peers.sights].filter(([, sight]) => !isSameMatch(own.stake, sight?.stake)))
    const { lighter } = peers
    peers.lighter = null
    for (const [peer, sight] of state.protectsPlay ? rivals : []) {
      if (sight?.leader !== peer || !state.isOtherGroup(sight.group)) continue
      const verdict = Meeting.verdict(own.phase, sight.phase)
      if (verdict === "yield" && state.isHere(peer)) return yield* dissolve(mine, sight.group!)
      if (verdict !== "weigh") rivals.delete(peer)
    }
    const outranksUpTo = state.guard.outranksUpTo()
    if (
      lighter?.message.lighter.group === mine.group && !Meeting.outranks(weight, lighter.message.heavier, outranksUpTo)
    ) {
      const { group } = lighter.message.heavier
      const sight = rivals.get(lighter.from)
      if (sight?.group === group && sight.leader === lighter.from && !peers.dissolved.has(group)) {
        yield* dissolve(mine, group)
      }
    }
    for (const step of Meeting.next(weight, rivals, peers.dissolved, outranksUpTo)) {
      if (step._tag === "tell") {
        if (!state.isDue(`lighter ${step.lighter.group}`, againMs)) continue
        yield* links.send(step.to, "group", { _tag: "lighter", lighter: step.lighter, heavier: step.heavier })
      } else if (!state.wasDone(`lighter ${step.into}`, boundMs)) yield* dissolve(mine, step.into)
    }
  })
}
