/** The steps of a node that is not a leader: finding a group, finding its leader and becoming a member. */
import { Effect } from "effect"
import * as Founding from "../../../core/election/group/Founding.ts"
import type { PeerReports } from "../../../core/election/group/PeerReports.ts"
import { heardStage } from "../../../core/election/group/Stage.ts"
import type { Presence } from "../../../protocol/Group.ts"
import type { RaftStorageError } from "../../../services/consensus/RaftStorage.ts"
import type { ClusterSettings } from "../../../services/node/ClusterConfig.ts"
import type { GroupLifecycle } from "./GroupLifecycle.ts"
import type { GroupMembership } from "./GroupMembership.ts"
import type { GroupState } from "./GroupState.ts"

/**
 * A newcomer that has had no leader for this many milliseconds looks for another group, unless it holds a match.
 *
 * It founds none while it can see a voter, which may hold newer data, but it joins one that has a leader, as any newcomer
 * would. It stays once it is a learner: it may have been promoted without knowing, and the group would then wait for its
 * vote forever. A member that has been removed looks like a newcomer, but must not give up its log for an empty one.
 */
const forgottenMs = 3_000

/** How long a newcomer waits before it logs the reason. No election takes this long. */
const explainsAfterMs = 5_000
const withoutMajority = "This node cannot join yet, because the cluster's match lacks its majority. "
  + `Run "hostless status" on a node of that match to see who is missing.`

export const make = (
  state: GroupState,
  { found, freshId, join, leave, recover, resume }: GroupLifecycle,
  { guest, listenMs }: Pick<ClusterSettings, "guest" | "listenMs">
) => {
  const { peers, nowMs, options, self } = state

  let explainedFor: number | null = null

  /** Warns once for each wait. A node without a group knows no members, so its own status cannot list the missing ones. */
  const explain = (forMs: number): Effect.Effect<void> => {
    const isBlocked = forMs >= explainsAfterMs && !state.isFounding && Founding.seesMatch(peers.sights)
    if (!isBlocked || explainedFor === state.sinceMs) return Effect.void
    explainedFor = state.sinceMs
    return Effect.logWarning(withoutMajority)
  }

  const hasBetterChance = ({ group }: GroupMembership): boolean =>
    (nowMs() - state.sinceMs >= forgottenMs && !peers.seesVoter(group) && !state.isMatchInLog)
    || [...state.situation.sights].some(([peer, sight]) =>
      sight?.leader === peer && sight.group !== group && !peers.dissolved.has(sight.group!)
    )

  const keepsPlay = (): boolean => state.isDurable && state.hasPlay()

  const leaveForBetter = (membership: GroupMembership): Effect.Effect<unknown, RaftStorageError> =>
    membership.stage === "welcomed" && state.stake === undefined && !keepsPlay() && hasBetterChance(membership)
      ? leave(membership)
      : Effect.void

  /** Whether another group has become the cluster, while this node's has lost the majority that could dissolve it. */
  const hasLostFounding = (): boolean =>
    state.isDurable && state.phase === "founding" && nowMs() - state.sinceMs >= forgottenMs
    && [...state.situation.sights].some(([peer, sight]) =>
      sight?.leader === peer && state.isOtherGroup(sight.group) && sight.cluster !== undefined
    )

  const mayFound = (): boolean =>
    !state.isDurable
    || (state.isFounding && !Founding.seesCluster(peers.sights) && state.countListed(peers.sights.keys()).lacking === 0)

  /** After a recovery, a server with play follows its own cluster, and no other that it happens to meet. */
  const candidates = (): PeerReports => {
    const isForeign = (sight: Presence | null): boolean => sight !== null && sight.cluster !== state.home
    return state.home !== undefined && keepsPlay()
      ? new Map([...peers.sights].filter(([, sight]) => !isForeign(sight)))
      : peers.sights
  }

  return {
    outside: Effect.suspend((): Effect.Effect<unknown, RaftStorageError> => {
      const { dissolved, welcome } = peers
      const sights = candidates()
      peers.welcome = null
      const { stake } = state
      if (stake !== undefined) return Effect.flatMap(freshId, (group) => resume(group, stake.reign))
      if (welcome !== null && state.asked?.group === welcome.message.group) return join(welcome.from, welcome.message)
      // A dissolved group always has a successor, so wait longer for it before founding a new one.
      const patience = state.hasGiven
        ? { listenMs: options.removeAfterMs, patienceMs: options.removeAfterMs }
        : options
      const forMs = nowMs() - state.sinceMs
      const silent = new Set([...sights.keys()].filter((peer) => !state.isHere(peer)))
      const step = Founding.next({ self, sights, silent, dissolved, forMs }, { listenMs, ...patience })
      switch (step._tag) {
        case "wait":
          return explain(forMs)
        case "found":
          if (!mayFound()) return Effect.void
          return guest === true && state.guard.seq() === 0 ? Effect.void : found
        case "ask":
          return state.ask(step.leader, step.group, "fresh")
      }
    }),

    /** Founds a cluster on an operator's command. */
    force: Effect.gen(function*() {
      state.isFoundingForced = false
      if (state.phase !== "founding" || state.membership?.mayBegin === true) return
      yield* found
      state.membership!.mayBegin = true
    }),

    /** If the group has lost its majority, has the node with the newest log recover it without the missing members. */
    recover: Effect.fnUntraced(function*(membership: GroupMembership) {
      const successor = state.successor
      if (successor === self) return yield* recover(membership)
      if (successor === null) return
      const group = peers.sights.get(successor)?.group ?? membership.group
      yield* state.links.send(successor, "group", { _tag: "recover", group })
    }),

    inside: Effect.fnUntraced(function*(membership: GroupMembership) {
      // This node leads but has not applied all committed entries yet. Keep its record of missing members.
      if (membership.leader === self) return
      peers.missNobody()
      if (membership.leader === null && hasLostFounding()) return yield* leave(membership)
      const { term } = membership.node.raft
      const heard = membership.leader ?? peers.leaderOf(membership.group, term, self)
      // There is a leader, but this node cannot hear it.
      if (heard !== null && !state.isHere(heard)) return yield* leaveForBetter(membership)
      yield* state.renew(membership.leader === null && heard !== null ? [heard] : [])
      const sight = heard === null ? null : peers.sights.get(heard) ?? null
      const stage = heardStage(self, membership.stage, membership.group, term, heard, sight)
      if (stage === "voter") {
        state.hasGiven = false
        return
      }
      if (heard !== null) yield* state.ask(heard, membership.group, stage)
      else yield* leaveForBetter(membership)
    })
  }
}
