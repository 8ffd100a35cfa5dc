/** Implements `Servers`, and with it `hostless voters` on `serve`. */
import { Effect } from "effect"
import { seesCluster } from "../../../core/election/group/Founding.ts"
import * as Roster from "../../../core/election/group/Roster.ts"
import { majority } from "../../../core/raft/Quorum.ts"
import type { RosterChange } from "../../../protocol/Group.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { VoterChange, VotersStatus } from "../../../protocol/Voters.ts"
import type { Conflict, Refusal, Servers } from "../../../services/consensus/Servers.ts"
import { describe } from "./GroupReports.ts"
import type { GroupState } from "./GroupState.ts"

const pollMs = 100
/** Shorter than the command line's timeout for a request. */
const timeoutMs = 3_000

const refuse = (detail: string): Effect.Effect<never, Refusal> => Effect.fail({ detail })

const statusOf = (state: GroupState, [conflict]: ReadonlyArray<Conflict>): VotersStatus | null => {
  const { cluster, members: { isUp, learners, serverOf, voters }, membership } = state
  if (!state.isDurable || membership === null || cluster === undefined) return null
  const { nonVoters, replacing } = membership.notes.roster
  const reported = Roster.reported(membership.notes.roster, voters)
  const members = [...new Set([...reported, ...voters, ...learners])].map((id): VotersStatus["members"][number] => ({
    ...serverOf(id),
    peerId: id,
    role: reported.includes(id) ? "voter" : "learner",
    isLeader: id === membership.leader,
    isUp: isUp(id),
    isLeaving: nonVoters.includes(id) || id === replacing?.voter
  }))
  return {
    cluster,
    leader: membership.leader,
    term: membership.node.raft.term,
    survives: voters.filter(isUp).length - majority(voters.length),
    isChanging: !membership.isSettled
      || members.some(({ isLeaving, role }) => isLeaving === (role === "voter")),
    ...(conflict !== undefined && { conflict: describe(cluster, conflict) }),
    members: members.sort((a, b) => a.name < b.name ? -1 : 1)
  }
}

const resolve = ({ members }: GroupState, change: VoterChange): Effect.Effect<RosterChange, Refusal> => {
  const idOf = (text: string | null): Effect.Effect<PeerId | null, Refusal> => {
    const found = text === null
      ? null
      : Roster.find([...members.voters, ...members.learners].map(members.serverOf), text)
    return typeof found === "string" ? refuse(found) : Effect.succeed(found?.id ?? null)
  }
  return Effect.all({
    add: idOf(change._tag === "add" ? change.runner : change._tag === "replace" ? change.by : null),
    remove: idOf(change._tag === "add" ? null : change.voter)
  })
}

/** Repeats the request until this node's own log has the result, because the leader may change meanwhile. */
const change = Effect.fnUntraced(function*(state: GroupState, wanted: VoterChange) {
  const { links, membership, nowMs, peers, self } = state
  if (membership === null || state.cluster === undefined) return yield* refuse("This server is not in a cluster yet.")
  const request = { _tag: "change-voters", group: membership.group, ...yield* resolve(state, wanted) } as const
  for (
    const endMs = nowMs() + timeoutMs;
    !Roster.includes(membership.notes.roster, request);
    yield* Effect.sleep(pollMs)
  ) {
    const { members } = state
    if (!Roster.hasMajority(members.voters, members.isUp)) {
      return yield* refuse(
        "A change needs a majority of the voters. Start the missing ones, or see \"hostless recover\"."
      )
    }
    const other = members.voters.find((id) => id !== self && members.isUp(id) && !peers.sights.get(id)?.isDurable)
    if (other !== undefined) {
      const { name } = members.serverOf(other)
      return yield* refuse(`${name} is not a server with --data-dir.`)
    }
    const next = Roster.changed(membership.notes.roster, request, members)
    if (typeof next === "string") return yield* refuse(next)
    if (nowMs() >= endMs) return yield* refuse("The leader has not confirmed the change. It may still take effect.")
    if (membership.leader === self) peers.heard(self, request)
    else if (membership.leader !== null) yield* links.send(membership.leader, "group", request)
  }
})

const found = Effect.fnUntraced(function*(state: GroupState) {
  if (!state.isFounding) return yield* refuse("This server already belongs to a cluster.")
  if (seesCluster(state.peers.sights)) {
    return yield* refuse(
      "A peer holds a cluster, which this server will join. If its majority is gone for good, run \"hostless recover\" there."
    )
  }
  state.isFoundingForced = true
  for (const endMs = state.nowMs() + timeoutMs; state.cluster === undefined; yield* Effect.sleep(pollMs)) {
    if (state.nowMs() >= endMs) return yield* refuse("The cluster is still being founded. See the server's log.")
  }
})

export const make = (state: GroupState, { conflicts, waitsFor }: Pick<Servers, "conflicts" | "waitsFor">): Servers => ({
  isDurable: state.isDurable,
  conflicts,
  waitsFor,
  findPlay: (hasPlay) => void (state.hasPlay = hasPlay),
  nameOf: (peer) => state.serverOf(peer).name,
  voters: () => statusOf(state, conflicts()),
  isRival: (peer) => state.rivalOf(peer) !== undefined,
  change: (wanted) => change(state, wanted),
  found: Effect.suspend(() => found(state))
})
