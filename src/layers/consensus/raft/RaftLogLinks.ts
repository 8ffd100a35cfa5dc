/**
 * `RaftLog` over peer links. Three fibers drive the core (proposals, peer messages and ticks), and a fourth writes to
 * storage.
 */
import { Effect, Layer, Random, Stream } from "effect"
import * as CoreRandom from "../../../core/data/Random.ts"
import { initial, isVoter } from "../../../core/raft/Configuration.ts"
import type { Change } from "../../../core/raft/ConfigurationChange.ts"
import { fresh } from "../../../core/raft/Entry.ts"
import { invariants } from "../../../core/raft/Invariants.ts"
import type { Refusal } from "../../../core/raft/Raft.ts"
import { wordToHex } from "../../../protocol/Bytes.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { commandBytesMax, type RaftMessage } from "../../../protocol/Raft.ts"
import { type Leadership, RaftLog, RaftLogError, type RaftLogService } from "../../../services/consensus/RaftLog.ts"
import { RaftStorage, type RaftStorageError, type RaftStorageService } from "../../../services/consensus/RaftStorage.ts"
import { StateMachine, type StateMachineService } from "../../../services/consensus/StateMachine.ts"
import { type Envelope, MessageQueues } from "../../../services/MessageQueues.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { Activity, paced } from "../../../services/node/Activity.ts"
import { Invariants } from "../../../services/node/Invariants.ts"
import { repeatedly, supervised } from "../../../services/node/Supervisor.ts"
import { type Links, PeerLinks } from "../../../services/PeerLinks.ts"
import { DiskHealth } from "../../../services/storage/DiskHealth.ts"
import { inOrder } from "../../network/queues/HandleEach.ts"
import { Subscribers } from "../../network/queues/Subscribers.ts"
import { defaults, type Options } from "./RaftLogOptions.ts"
import { type Owner, RaftNode } from "./RaftNode.ts"

const changeTimedOut = new RaftLogError({
  reason: "unknown-outcome",
  detail: "the change timed out but may still take effect"
})

const errorOfRefusal = (refusal: Refusal): RaftLogError =>
  refusal.reason === "not-leader"
    ? new RaftLogError({ reason: "not-leader", detail: "this node is not the leader", leader: refusal.leader })
    : new RaftLogError({ reason: "refused", detail: refusal.reason })

/** Transient refusals, which are retried. */
const transientRefusals: ReadonlySet<Refusal["reason"]> = new Set(
  ["not-established", "change-pending", "transferring", "log-full", "joint"] as const
)

/** Membership changes and leadership transfer, run on the leader (Raft paper, section 6; dissertation, chapter 4). */
const makeMembership = (node: RaftNode, timeoutTicks: number, electionTicks: number, wake: () => void) => {
  const { raft } = node

  /** Proposes a change and waits until it is committed or overwritten. */
  const change = Effect.fnUntraced(function*(change: Change) {
    wake()
    const { index, term } = yield* node.conditions.until(
      () => {
        const proposed = raft.change({ _tag: "simple", changes: [change] })
        if (proposed._tag === "refused") {
          return transientRefusals.has(proposed.reason)
            ? undefined
            : errorOfRefusal(proposed)
        }
        wake()
        return { index: proposed.index, term: proposed.term }
      },
      timeoutTicks,
      new RaftLogError({ reason: "unavailable", detail: "timed out waiting for another change to finish" })
    )
    yield* node.conditions.until(
      () => {
        const now = raft.termAt(index)
        if (now !== undefined && now !== term) {
          return new RaftLogError({ reason: "unavailable", detail: "another leader took over before it was committed" })
        }
        return raft.commit >= index || undefined
      },
      timeoutTicks,
      changeTimedOut
    )
  })

  const addMember = Effect.fn("RaftLog.addMember")(function*(peer: PeerId) {
    if (raft.role !== "leader") return yield* errorOfRefusal({ reason: "not-leader", leader: raft.leader })
    if (isVoter(raft.configuration, peer)) return
    yield* change({ _tag: "learner", node: peer })
    yield* node.conditions.until(
      () => {
        if (raft.role !== "leader") return errorOfRefusal({ reason: "not-leader", leader: raft.leader })
        return node.hasCaughtUp(peer) || undefined
      },
      timeoutTicks,
      new RaftLogError({
        reason: "unavailable",
        detail: "the new member did not catch up in time and remains a learner"
      })
    )
    yield* change({ _tag: "voter", node: peer })
  })

  const removeMember = Effect.fn("RaftLog.removeMember")(function*(peer: PeerId) {
    if (raft.role !== "leader") return yield* errorOfRefusal({ reason: "not-leader", leader: raft.leader })
    yield* change({ _tag: "remove", node: peer })
  })

  const transfer = Effect.fn("RaftLog.transfer")(function*(to: PeerId) {
    const { term } = raft
    const asked = raft.transfer(to)
    if (asked._tag === "refused") return yield* errorOfRefusal(asked)
    wake()
    yield* node.conditions.until(
      () => {
        if (raft.term === term || raft.leader === null) return undefined
        return raft.leader === to ? true : errorOfRefusal({ reason: "not-leader", leader: raft.leader })
      },
      3 * electionTicks * raft.stretch,
      changeTimedOut
    )
  })

  return { addMember, removeMember, transfer }
}

export { defaults, type Options } from "./RaftLogOptions.ts"

/** Maximum leader changes buffered per subscriber. */
const changesMax = 64

const idleTickMs = 1_000

const words = 0x1_0000_0000
const word = Random.nextIntBetween(0, words)
/** Nonces have 16 characters; the first half is fixed for this process. */
const nonces = Effect.map(Effect.all([word, word]), ([seed, own]) => {
  const random = CoreRandom.source(seed)
  return () => wordToHex(own) + wordToHex(Math.floor(random() * words))
})

const busy = Effect.fail(new RaftLogError({ reason: "busy", detail: "too many requests are pending on this node" }))
const tooLarge = Effect.fail(
  new RaftLogError({ reason: "too-large", detail: `a command may have at most ${commandBytesMax} bytes` })
)

/** The dependencies of `run`, which `layer` takes from the context instead. */
export interface Ground extends Pick<Owner, "notes" | "turned"> {
  readonly storage: RaftStorageService
  readonly machine: StateMachineService
  /** Filters incoming messages. A rejected message is treated as lost. */
  readonly accepts?: (message: RaftMessage) => boolean
}

/** Sends the node's outgoing messages. Only one fiber sends at a time, which keeps them in order. */
const sender = (node: RaftNode, links: Links, group: Options["group"]): () => Effect.Effect<void> => {
  let isSending = false
  const send = (): Effect.Effect<void> => {
    const { outgoing } = node
    isSending = outgoing.length > 0
    if (!isSending) return Effect.void
    node.outgoing = []
    return Effect.flatMap(inOrder(outgoing, ({ message, to }) => links.send(to, "raft", { group, message })), send)
  }
  return () => isSending ? Effect.void : send()
}

const disconnectInvalid = (links: Links, group: Options["group"]) => ([peerId, wrong]: readonly [PeerId, string]) =>
  Effect.zipRight(
    Effect.logWarning(`disconnecting a peer that sent an invalid Raft message: ${wrong}`, { peerId, group }),
    links.disconnect(peerId, "invalid")
  )

/** Stores the node's writes each time `disk` opens, and then releases the messages that waited for them. */
const writer = (node: RaftNode, storage: RaftStorageService, disk: Effect.Latch) =>
  Effect.gen(function*() {
    while (true) {
      yield* disk.await
      disk.unsafeClose()
      const { writes } = node
      node.writes = []
      const stored = writes.filter(({ hardState }) => hardState !== null)
      if (stored.length > 0) yield* storage.write(stored)
      for (const { messages } of writes) for (const envelope of messages) node.post(envelope)
      const last = writes.at(-1)
      if (last !== undefined) node.persisted(last.number)
    }
  })

/** Runs one node of the log until the scope closes. It must be the only consumer of the `raft` conversation. */
export const run = Effect.fnUntraced(function*(given: Partial<Options>, dependencies: Ground) {
  const { accepts = () => true, machine, notes, storage, turned } = dependencies
  const options: Options = { ...defaults, ...given, core: { ...defaults.core, ...given.core } }
  const { group } = options
  const [links, queues] = yield* Effect.all([PeerLinks, MessageQueues])
  const { peerId } = yield* NodeIdentity

  const kept = yield* storage.load
  const stored = kept ?? fresh(initial(options.voters))
  // The initial configuration is not in any entry, but is needed to interpret the log, so store it first.
  if (kept === null) yield* storage.write([{ ...stored, keepTo: 0 }])

  const changes = new Subscribers<Leadership>("Raft leader changes", changesMax, "sliding")
  const work = Effect.unsafeMakeLatch(false)
  const disk = Effect.unsafeMakeLatch(false)
  /** True while an input is being fed in. A turn follows anyway, so there is no need to wake the fiber. */
  let isTurning = false
  const wake = (): void => void (isTurning || work.unsafeOpen())
  let stopped: RaftLogError | null = null

  const { check } = yield* Invariants
  const makeNonce = yield* nonces
  const node = new RaftNode(
    peerId,
    stored,
    CoreRandom.make(yield* word),
    // A random start keeps read ids from colliding with those used before a restart.
    (yield* Random.nextIntBetween(0, 2 ** 21)) * 2 ** 26,
    machine,
    options,
    { wake, leadership: (leadership) => changes.publish(leadership), makeNonce, notes, turned }
  )

  const stop = (error: RaftLogError): void => {
    stopped ??= error
    node.fail(stopped)
    changes.end()
  }
  yield* Effect.addFinalizer(() =>
    Effect.sync(() => stop(new RaftLogError({ reason: "stopped", detail: "this node is shutting down" })))
  )

  const send = sender(node, links, group)
  /** Feeds an input to the node, runs a turn and carries out its output. */
  const turnAfter = (input: () => void): Effect.Effect<void> => {
    if (stopped !== null) return Effect.void
    isTurning = true
    input()
    isTurning = false
    node.turn()
    check("raft", invariants, node.raft)
    if (node.writes.length > 0) disk.unsafeOpen()
    return send()
  }

  // Yield first, so that other runnable fibers can add their work to this turn.
  const turns = repeatedly(
    Effect.flatMap(Effect.zipRight(work.await, Effect.yieldNow()), () => {
      work.unsafeClose()
      return turnAfter(() => {})
    })
  )

  const receive = (envelopes: ReadonlyArray<Envelope<"raft">>): Effect.Effect<void> => {
    const invalid: Array<readonly [PeerId, string]> = []
    const sent = turnAfter(() => {
      for (const { from, message: { group: about, message } } of envelopes) {
        const wrong = about === group && accepts(message) ? node.receive(from, message) : null
        if (wrong !== null) invalid.push([from, wrong])
      }
    })
    return invalid.length === 0 ? sent : Effect.zipRight(inOrder(invalid, disconnectInvalid(links, group)), sent)
  }

  /** After a storage failure the node cannot know what it has promised, so it stops. The others continue without it. */
  const orStop = (effect: Effect.Effect<never, RaftStorageError>) =>
    supervised(
      "Raft log",
      Effect.tapErrorCause(
        effect,
        () =>
          Effect.sync(() => stop(new RaftLogError({ reason: "stopped", detail: "this node's Raft log has failed" })))
      )
    )

  const unlessStopped = <A, E, R>(effect: Effect.Effect<A, E, R>) =>
    Effect.suspend(() => stopped === null ? Effect.asVoid(effect) : Effect.void)

  yield* orStop(turns)
  yield* orStop(writer(node, storage, disk))
  yield* orStop(repeatedly(Effect.flatMap(queues.take("raft"), receive)))
  // The leader of an idle cluster sends few heartbeats, so its followers stop their election timers.
  const activity = yield* Activity
  activity?.busyWhile(() => stopped === null && node.raft.leader === null)
  const isExcused = (): boolean => activity?.isPatient() === true && node.raft.role === "follower"
  const health = yield* DiskHealth
  const advance = (): void => {
    node.tick()
    // The followers can commit without their leader's disk, whose writes would then pile up.
    if (node.raft.role === "leader" && node.writes.length > 0 && health?.problem() != null) node.resign()
  }
  const tick = Effect.suspend(() => isExcused() ? Effect.void : turnAfter(advance))
  yield* orStop(paced(options.tickMs, idleTickMs, tick))
  // Links are watched because messages in flight are lost with them, not to detect failures: a log also runs without a
  // failure detector.
  yield* links.watch((change) => {
    if (change._tag === "up") return Effect.sync(() => node.linkUp(change.peer.peerId))
    // Process the peer's remaining messages before its disconnection.
    return unlessStopped(Effect.zipRight(
      Effect.flatMap(queues.drain("raft"), receive),
      Effect.sync(() => change.reason === "renewed" ? node.linkRenewed(change.peerId) : node.linkDown(change.peerId))
    ))
  })

  const log = serviceOf(node, options, changes, () => stopped, wake)
  // There may be stored entries to apply.
  wake()
  /** `runs` returns false once the node has stopped. */
  return { log, node, runs: () => stopped === null }
})

/** The `RaftLog` interface of a node. Requests fail once the node has stopped. */
const serviceOf = (
  node: RaftNode,
  { core, timeoutTicks }: Options,
  changes: Subscribers<Leadership>,
  stopped: () => RaftLogError | null,
  wake: () => void
): RaftLogService => {
  const unlessOver = <A, E>(effect: Effect.Effect<A, E>): Effect.Effect<A, E | RaftLogError> =>
    Effect.suspend((): Effect.Effect<A, E | RaftLogError> => {
      const over = stopped()
      return over === null ? effect : Effect.fail(over)
    })
  const membership = makeMembership(node, timeoutTicks, core.electionTicks, wake)
  return {
    propose: (command) =>
      unlessOver(Effect.async<Uint8Array, RaftLogError>((resume) => {
        if (command.length > commandBytesMax) return resume(tooLarge)
        const waiting = node.proposals.add(command, resume)
        if (waiting === null) return resume(busy)
        wake()
        return Effect.sync(() => node.proposals.cancel(waiting))
      })),
    committed: (from) => node.committed.stream(from),
    read: <A>(look: () => A) =>
      unlessOver(Effect.async<A, RaftLogError>((resume) => {
        const waiting = node.reads.add(() => resume(Effect.sync(look)), resume)
        if (waiting === null) return resume(busy)
        wake()
        return Effect.sync(() => node.reads.cancel(waiting))
      })),
    members: Effect.sync(() => {
      const { learners, learnersNext, outgoing, voters } = node.raft.configuration
      return {
        voters: [...new Set([...voters, ...outgoing])].sort(),
        learners: [...new Set([...learners, ...learnersNext])].sort()
      }
    }),
    addMember: (peer) => unlessOver(membership.addMember(peer)),
    removeMember: (peer) => unlessOver(membership.removeMember(peer)),
    transfer: (to) => unlessOver(membership.transfer(to)),
    leader: Effect.sync(() => stopped() === null ? node.raft.leader : null),
    changes: Stream.concat(
      Stream.suspend(() => changes.stream(() => [{ term: node.raft.term, leader: node.raft.leader }])),
      Stream.suspend(() => Stream.fail(stopped()!))
    ),
    applied: Effect.sync(() => node.applied.index),
    lag: Effect.sync(() => {
      const { followers, lastIndex, role, self } = node.raft
      if (role !== "leader") return new Map()
      const others = [...followers].filter(([peer]) => peer !== self)
      return new Map(others.map(([peer, { match }]) => [peer, lastIndex - match]))
    })
  }
}

/** One node of the log. It needs its own storage, and must be the only consumer of the `raft` conversation. */
export const layer = (options: Partial<Options> = {}) =>
  Layer.scoped(
    RaftLog,
    Effect.gen(function*() {
      const { log } = yield* run(options, { storage: yield* RaftStorage, machine: yield* StateMachine })
      return log
    })
  )
