/** Enters and leaves groups. A group's Raft log runs while this node is in it. */
import { Effect, Exit, FiberHandle, Random, Scope } from "effect"
import { initial } from "../../../core/raft/Configuration.ts"
import { fresh, type Stored } from "../../../core/raft/Entry.ts"
import { alone } from "../../../core/raft/Recovery.ts"
import { wordToHex } from "../../../protocol/Bytes.ts"
import type { Welcome } from "../../../protocol/Group.ts"
import { GroupId, type PeerId } from "../../../protocol/Ids.ts"
import type { Reign } from "../../../protocol/Reign.ts"
import { type KeptGroup, RaftGroupStorage } from "../../../services/consensus/RaftGroupStorage.ts"
import type { RaftStorageService } from "../../../services/consensus/RaftStorage.ts"
import { MessageQueues } from "../../../services/MessageQueues.ts"
import type { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { Inspector } from "../../../services/node/Inspector.ts"
import { watched } from "../../../services/node/Supervisor.ts"
import type { PeerLinks } from "../../../services/PeerLinks.ts"
import * as Command from "../raft/Command.ts"
import * as RaftLogLinks from "../raft/RaftLogLinks.ts"
import { GroupMembership } from "./GroupMembership.ts"
import * as GroupNotes from "./GroupNotes.ts"
import type { GroupState } from "./GroupState.ts"
import * as ReignNotes from "./ReignNotes.ts"

const words = 0x1_0000_0000

/** The start of a log that continues a stored reign, with its members as the voters. It is the same on every node. */
const continuing = (reign: Reign): Stored => ({
  ...fresh(initial(reign.members)),
  hardState: { term: 1, vote: null, commit: 0 },
  entries: [
    GroupNotes.continued(reign.recoveries ?? 0),
    GroupNotes.note(ReignNotes.bodyOf({ reign, cause: "start", over: [] }))
  ].map((body, at) => ({ _tag: "command", index: at + 1, term: 1, data: Command.note(body) }))
})

/** `announce` reports this node's membership to its peers and to the group's user. */
export const make = Effect.fnUntraced(function*(state: GroupState, announce: Effect.Effect<unknown>) {
  const { peers, look, nowMs, options, self } = state
  const queues = yield* MessageQueues
  const storage = yield* RaftGroupStorage
  const inspector = yield* Inspector
  const context = yield* Effect.context<PeerLinks | MessageQueues | NodeIdentity>()
  /** While this node is in no group, this fiber discards Raft messages. */
  const dropping = yield* FiberHandle.make()
  const drop = FiberHandle.run(
    dropping,
    watched("stray Raft message drain", Effect.forever(queues.take("raft")))
  )

  const enter = Effect.fnUntraced(function*(kept: KeptGroup, own: RaftStorageService) {
    yield* FiberHandle.clear(dropping)
    const scope = yield* Scope.make()
    const notes = new GroupNotes.GroupNotes()
    const entered: { membership: GroupMembership | null } = { membership: null }
    const machine = options.machine(kept.group)
    const { log, node, runs } = yield* RaftLogLinks.run(
      { ...options.raft, group: kept.group, voters: [] },
      {
        storage: own,
        machine: {
          // A command that follows the dissolution would be acknowledged and then lost.
          apply: (command) => notes.into === null ? machine.apply(command) : new Uint8Array(0),
          wantsSnapshot: () => machine.wantsSnapshot(),
          hasDeleted: () => machine.hasDeleted(),
          snapshot: () => machine.snapshot(),
          restore: (snapshot) => machine.restore(snapshot)
        },
        notes,
        turned: () => {
          if (entered.membership?.hasNews() ?? true) look()
        },
        accepts: (message) => entered.membership?.accepts(message) ?? false
      }
    ).pipe(Scope.extend(scope), Effect.provide(context))
    entered.membership = state.membership = new GroupMembership(
      kept.group,
      kept.welcomedAt,
      log,
      node,
      notes,
      state.hasGiven,
      runs,
      scope
    )
    inspector?.raft({ raft: node.raft, tickMs: options.raft.tickMs ?? RaftLogLinks.defaults.tickMs })
    state.sinceMs = nowMs()
    peers.missNobody()
    yield* Effect.logDebug(`entered group ${kept.group}`)
  })

  const begin = Effect.fnUntraced(function*(next: KeptGroup, first: Stored) {
    if (state.membership !== null) yield* leave(state.membership)
    const kept = { ...next, ...(peers.dissolved.size > 0 && { dissolved: [...peers.dissolved] }) }
    yield* enter(kept, yield* storage.begin(kept, first))
  })

  const leave = Effect.fnUntraced(function*(left: GroupMembership) {
    state.membership = null
    inspector?.raft(null)
    state.sinceMs = nowMs()
    yield* Scope.close(left.scope, Exit.void)
    yield* drop
    // Creating the next log can take seconds, during which nobody may count on the old membership.
    yield* announce
    yield* state.guard.left
    yield* Effect.logDebug(`left group ${left.group}`)
  })

  const freshId = Effect.map(
    Effect.replicateEffect(Random.nextIntBetween(0, words), 2),
    (parts) => GroupId.make(parts.map(wordToHex).join(""))
  )

  /** Starts a group with this node as its only voter. */
  const beginAlone = Effect.fnUntraced(function*(first: Stored) {
    yield* begin({ group: yield* freshId, welcomedAt: -1 }, first)
    state.membership?.node.campaign()
  })

  return {
    /** Re-enters the group stored by the previous run, if there is one. */
    enterLast: Effect.gen(function*() {
      const last = yield* storage.last
      for (const group of last?.kept.dissolved ?? []) peers.learnDissolved(group)
      if (last === null) yield* drop
      else yield* enter(last.kept, last.storage)
    }),
    freshId,
    /** Enters the group with this id that continues a stored reign. */
    resume: (group: GroupId, reign: Reign) => begin({ group, welcomedAt: -1 }, continuing(reign)),
    /** Enters the group whose leader has welcomed this node, with an empty log. */
    join: (leader: PeerId, { group, index, term }: typeof Welcome.Type) =>
      begin({ group, welcomedAt: index }, { ...fresh(initial([])), hardState: { term, vote: leader, commit: 0 } }),
    /** Discards the log, but not the term and the vote, so that the leader sends its own from the start. */
    startOver: ({ group, node: { raft: { term, vote } } }: GroupMembership) =>
      begin({ group, welcomedAt: -1 }, { ...fresh(initial([])), hardState: { term, vote, commit: 0 } }),
    found: beginAlone(fresh(initial([self]))),
    leave,
    /** Starts a new single-voter group from this node's log, replacing the old group. */
    recover: Effect.fnUntraced(function*(membership: GroupMembership) {
      const first = alone(membership.node.raft.stored, self, Command.note(GroupNotes.recovered(membership.group)))
      state.hasGiven = false
      yield* beginAlone(first)
    })
  }
})

export type GroupLifecycle = Effect.Effect.Success<ReturnType<typeof make>>
