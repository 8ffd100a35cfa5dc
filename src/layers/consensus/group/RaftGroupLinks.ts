/**
 * Implements `RaftGroup` over peer links. One fiber checks this node's membership, its peers' reports and the missing
 * members, and carries out what `core/election/group` decides. The group's Raft log runs alongside it.
 */
import { Effect, Exit, Layer, Scope, Stream } from "effect"
import { longestOf } from "../../../core/election/health/Path.ts"
import type { Presence } from "../../../protocol/Group.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { type GroupStanding, RaftGroup, type RaftGroupService } from "../../../services/consensus/RaftGroup.ts"
import { type Envelope, MessageQueues } from "../../../services/MessageQueues.ts"
import { FailureDetector } from "../../../services/network/FailureDetector.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { idleMs, paced } from "../../../services/node/Activity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { every, supervised } from "../../../services/node/Supervisor.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import { Subscribers } from "../../network/queues/Subscribers.ts"
import * as RaftLogOptions from "../raft/RaftLogOptions.ts"
import * as GroupFollowing from "./GroupFollowing.ts"
import * as GroupLeading from "./GroupLeading.ts"
import * as GroupLifecycle from "./GroupLifecycle.ts"
import type { GroupMembership } from "./GroupMembership.ts"
import * as GroupNotes from "./GroupNotes.ts"
import * as GroupRejoining from "./GroupRejoining.ts"
import * as GroupReports from "./GroupReports.ts"
import * as GroupServers from "./GroupServers.ts"
import { GroupState } from "./GroupState.ts"
import { defaults, type Options } from "./RaftGroupOptions.ts"

export { defaults, type Options } from "./RaftGroupOptions.ts"

/** The maximum number of changes buffered for a subscriber. */
const changesMax = 64
/** How often a step runs when no event triggers one, in milliseconds. */
const checkEveryMs = 50
const reportEveryMs = 1_000

/** Stretches the election timeout by two allowances: one for an answer, and one to resend a lost packet. */
const stretchOf = ({ followsPaths, raft }: Options, allowanceMs: number): number => {
  const { core: { electionTicks }, tickMs } = RaftLogOptions.defaults
  const usualMs = electionTicks * tickMs
  const timeoutMs = (raft.core?.electionTicks ?? electionTicks) * (raft.tickMs ?? tickMs)
  return (followsPaths ?? timeoutMs === usualMs) ? 1 + 2 * allowanceMs / timeoutMs : 1
}

/** Returns an effect that broadcasts this node's presence if it has changed, or is due again. */
const presenceSender = (state: GroupState): Effect.Effect<void> => {
  const { links, nowMs, options, peers } = state
  let sent: Presence | null = null
  let sentAtMs = -Infinity
  return Effect.suspend(() => {
    const now = state.presence()
    const due = nowMs() - sentAtMs >= options.tellEveryMs
    if (sent !== null && !due && isSame(sent, now)) return Effect.void
    sent = now
    sentAtMs = nowMs()
    return links.broadcast(peers.sights.keys(), "group", now)
  })
}

const make = Effect.fnUntraced(function*(given: Partial<Options>) {
  const options: Options = { ...defaults, ...given }
  const config = yield* ClusterConfig
  const { name, peerId: self } = yield* NodeIdentity
  const links = yield* PeerLinks
  const queues = yield* MessageQueues
  const detector = yield* FailureDetector
  const nowMs = yield* Monotonic.reader

  const changes = new Subscribers<GroupStanding | null>("group membership", changesMax, "sliding")
  const work = Effect.unsafeMakeLatch(true)
  const look = (): void => void work.unsafeOpen()
  const state = new GroupState(self, name, config.membership === "deliberate", options, links, nowMs, look)
  const { peers } = state
  const lifecycle = yield* GroupLifecycle.make(state, Effect.suspend(() => announce))
  const following = GroupFollowing.make(state, lifecycle, config)
  const lead = GroupLeading.make(state, Effect.suspend(() => announce))
  const reports = GroupReports.make(state)
  const rejoin = GroupRejoining.make(state, lifecycle)

  let standing: GroupStanding | null = null
  const sendPresence = presenceSender(state)

  const stepInside = (membership: GroupMembership) => {
    const isRecovering = peers.recovering === membership.group
    peers.recovering = null
    for (const group of membership.notes.recovered) peers.learnDissolved(group)
    if (isRecovering) return following.recover(membership)
    // A ticking match is stored outside the Raft log, so its node goes on like one that has lost that log.
    if (membership.node.raft.hasForked) {
      return state.stake === undefined
        ? lifecycle.startOver(membership)
        : lifecycle.leave(membership)
    }
    if (membership.notes.into === null && !peers.dissolved.has(membership.group)) {
      return Effect.unlessEffect(
        Effect.suspend(() => membership.isEstablished ? lead(membership) : following.inside(membership)),
        rejoin(membership)
      )
    }
    state.home = membership.notes.into === null ? state.cluster : undefined
    state.hasGiven = true
    peers.learnDissolved(membership.group)
    return lifecycle.leave(membership)
  }

  const announce: Effect.Effect<unknown> = Effect.suspend(() => {
    // The election does not see a group that may not have a host yet.
    const isHidden = state.isFounding && state.membership?.mayBegin !== true
    const next = isHidden ? null : state.membership?.standing() ?? null
    if (!isSameStanding(standing, next)) {
      standing = next
      changes.publish(next)
    }
    return sendPresence
  })

  const step = Effect.gen(function*() {
    const before = state.membership
    state.health = yield* detector.health
    if (before !== null) before.node.raft.stretch = stretchOf(options, longestOf(state.health))
    yield* state.isFoundingForced ? following.force : before === null ? following.outside : stepInside(before)
    yield* announce
    // After entering or leaving a group, run the next step immediately.
    if (state.membership !== before) look()
  })

  const run = Effect.gen(function*() {
    yield* lifecycle.enterLast
    while (true) {
      yield* work.await
      yield* Effect.yieldNow()
      work.unsafeClose()
      yield* step
    }
  })

  yield* Effect.addFinalizer(() => {
    changes.end()
    return state.membership === null ? Effect.void : Scope.close(state.membership.scope, Exit.void)
  })
  const hear = (envelopes: ReadonlyArray<Envelope<"group">>): void => {
    for (const { from, message } of envelopes) peers.heard(from, message)
    look()
  }
  yield* detector.watch(Effect.fnUntraced(function*(change) {
    if (change._tag === "leaving") return look()
    if (change._tag !== "up" && change._tag !== "down") return
    // Deliver a peer's remaining messages before reporting that it is down.
    if (change._tag === "down") hear(yield* queues.drain("group"))
    peers.linkChanged(change)
    look()
    // Send a new peer this node's presence straight away.
    if (change._tag === "up") yield* links.send(change.peer.peerId, "group", state.presence())
  }))
  yield* supervised("group messages", Effect.forever(Effect.map(queues.take("group"), hear)))
  yield* supervised("group timer", paced(checkEveryMs, idleMs, Effect.sync(look)))
  yield* supervised("group reports", every(reportEveryMs, reports.log))
  yield* supervised("group membership", Effect.orDie(run))

  return {
    now: () => standing,
    changes: Stream.suspend(() => changes.stream(() => [standing])),
    watch: (observer) => changes.watch(() => [standing], observer),
    note: (body) => state.membership?.node.note(GroupNotes.note(body)) ?? false,
    guard: (next) =>
      Effect.sync(() => {
        state.guard = next
      }),
    recover: Effect.sync(() => {
      const isNeeded = state.successor !== null
      if (isNeeded) peers.recovering = state.membership!.group
      look()
      return isNeeded
    }),
    look,
    servers: GroupServers.make(state, reports)
  } satisfies RaftGroupService as RaftGroupService
})

const sameIds = (a: ReadonlyArray<PeerId>, b: ReadonlyArray<PeerId>): boolean =>
  a.length === b.length && a.every((id, at) => id === b[at])

/** Compares two presences, ignoring the progress counters, which change constantly. */
const isSame = (a: Presence, b: Presence): boolean =>
  a.group === b.group && a.term === b.term && a.leader === b.leader && a.dissolved.length === b.dissolved.length
  && sameIds(a.voters, b.voters) && sameIds(a.learners, b.learners)
  && a.phase === b.phase && a.cluster === b.cluster
  && a.stake?.held === b.stake?.held && a.stake?.reign.epoch === b.stake?.reign.epoch

const isSameStanding = (a: GroupStanding | null, b: GroupStanding | null): boolean =>
  a === b || (a !== null && b !== null && a.group === b.group && a.log === b.log && a.term === b.term
    && a.leader === b.leader && a.isEstablished === b.isEstablished && a.isSettled === b.isSettled && a.note === b.note
    && sameIds(a.voters, b.voters) && sameIds(a.learners, b.learners))

/**
 * Provides `RaftGroup` for a node that finds or founds its group automatically. Nothing else may take from the `raft`
 * and `group` message queues.
 */
export const layer = (options: Partial<Options> = {}) => Layer.scoped(RaftGroup, make(options))
