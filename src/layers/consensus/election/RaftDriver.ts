/**
 * Implements `Election` with Raft. The leader of the group's log becomes the host once its reign is committed there,
 * and stays the host while it leads. One fiber runs the steps; everything else only posts to its mailbox.
 */
import { Deferred, Duration, Effect, FiberHandle, Mailbox, PubSub, Stream } from "effect"
import { Electing } from "../../../core/election/group/Electing.ts"
import type { Declared } from "../../../core/election/group/Reigning.ts"
import { longestOf } from "../../../core/election/health/Path.ts"
import * as Timeouts from "../../../core/election/health/Timeouts.ts"
import { preemptor } from "../../../core/election/Preemption.ts"
import type { Cut } from "../../../protocol/Event.ts"
import { type PeerId, Seq } from "../../../protocol/Ids.ts"
import { ref, type ReignRef } from "../../../protocol/Reign.ts"
import type { ElectionStatus } from "../../../protocol/Status.ts"
import {
  type GroupStanding,
  type Guard,
  RaftGroup,
  type RaftGroupService
} from "../../../services/consensus/RaftGroup.ts"
import type { ElectionService, HandOverRequest } from "../../../services/Election.ts"
import { type Envelope, MessageQueues } from "../../../services/MessageQueues.ts"
import { FailureDetector } from "../../../services/network/FailureDetector.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { Stalls } from "../../../services/network/Stalls.ts"
import { idleMs, paced, tabIdleMs } from "../../../services/node/Activity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { background, supervised, watched } from "../../../services/node/Supervisor.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import { inline } from "../../network/queues/Subscribers.ts"
import * as ReignNotes from "../group/ReignNotes.ts"
import { takeEach } from "./ElectionMailbox.ts"
import { Standings } from "./Standings.ts"

/**
 * Preemption for a host that a Raft group has elected.
 *
 * Emits the member that this node should hand over to, for as long as there is one.
 */
const handoverTargets = Effect.fnUntraced(function*(election: Pick<ElectionService, "now" | "watch">) {
  const { preemptAfterMs, repeatMs } = yield* ClusterConfig
  const detector = yield* FailureDetector
  const nowMs = yield* Monotonic.reader
  const targets = yield* PubSub.sliding<HandOverRequest>(1)
  /** Since when each peer that preempts has been up. */
  const upSince = new Map<PeerId, number>()
  const restart = (peer: PeerId): void => void (upSince.has(peer) && upSince.set(peer, nowMs()))

  yield* detector.watch(inline((change) => {
    if (change._tag === "up" && change.peer.preempts) upSince.set(change.peer.peerId, nowMs())
    else if (change._tag === "down") upSince.delete(change.peerId)
    else if (change._tag === "recovered") restart(change.peerId)
  }))
  // A host that hands over may be about to stop. If it stays, it must wait like a newcomer.
  yield* election.watch(inline(({ cause, over }) => {
    if (cause === "handover" && over[0] !== undefined) restart(over[0].host)
  }))

  const look = Effect.gen(function*() {
    const standing = election.now()
    if (standing.role !== "host" || standing.reign === null) return
    const [health, tooSlow, well] = yield* Effect.all([detector.health, detector.tooSlow, detector.well])
    const ready = standing.reign.members.filter((id) => {
      const peer = health.get(id)
      return peer?.state === "up" && !peer.leaving && nowMs() - (upSince.get(id) ?? Infinity) >= preemptAfterMs
    })
    const to = preemptor(standing.reign.host, ready, standing, { tooSlow, well })
    if (to !== undefined) yield* PubSub.publish(targets, { to })
  })
  yield* supervised("preemption", paced(repeatMs, idleMs, look))
  return Stream.fromPubSub(targets)
})

type Mail =
  /** Only re-check the current state. `seen` completes once the resulting standing is published. */
  | { readonly _tag: "look"; readonly seen?: Deferred.Deferred<void> }
  | { readonly _tag: "received"; readonly envelopes: ReadonlyArray<Envelope<"leadership">> }
  | { readonly _tag: "down"; readonly peer: PeerId }
  | {
    readonly _tag: "hand-over"
    readonly to: PeerId
    readonly cuts: ReadonlyArray<Cut>
    readonly read: Deferred.Deferred<boolean>
  }
  | { readonly _tag: "take-over"; readonly over: ReignRef }
  /** After a stall, a majority has confirmed that this node still leads, or has failed to. */
  | { readonly _tag: "verified"; readonly by: object; readonly leads: boolean }

/** Callbacks registered by the user of the election. */
interface Callbacks {
  weigh: Parameters<ElectionService["weigh"]>[0]
  holders: Parameters<ElectionService["holders"]>[0]
}

/** `by` is the configured election. With `bully`, the highest id preempts the leader, if the settings allow it. */
export const make = Effect.fnUntraced(function*(by: ElectionStatus["by"]) {
  const config = yield* ClusterConfig
  const { acceptedBefore, peerId } = yield* NodeIdentity
  const links = yield* PeerLinks
  const queues = yield* MessageQueues
  const detector = yield* FailureDetector
  const stalls = yield* Stalls
  const group = yield* RaftGroup
  const nowMs = yield* Monotonic.reader

  /** Its accepted reign is stored before it is accepted here, and so before anything is published about it. */
  const electing = new Electing(peerId, acceptedBefore)
  const callbacks: Callbacks = { weigh: () => ({ seated: false, seq: Seq.make(0) }), holders: () => new Set() }
  const standings = new Standings(electing.standing)
  const mailbox = yield* Mailbox.make<Mail>()
  const post = (mail: Mail) => mailbox.offer(mail)
  const offers = yield* PubSub.sliding<{ readonly reign: ReignRef; readonly cuts: ReadonlyArray<Cut> }>(4)
  const verification = yield* FiberHandle.make()
  const transfer = yield* FiberHandle.make()
  const timer = yield* FiberHandle.make()

  const { declare, follow, place, publish } = yield* reading(electing, standings, nowMs)
  yield* group.guard({
    ...guardOf(electing, callbacks, peerId, config.guest === true, () => mailbox.unsafeOffer({ _tag: "look" })),
    left: Effect.flatMap(Deferred.make<void>(), (seen) => Effect.zipRight(post({ _tag: "look", seen }), seen))
  })

  // ------------------------------------------------------------------ stalls

  /** A leader may have been deposed during a stall, so it confirms its leadership with a majority. */
  const verify = Effect.suspend((): Effect.Effect<unknown> => {
    const log = place()?.log
    const by = log === undefined ? null : electing.distrust()
    if (log === undefined || by === null) return Effect.void
    const answer = log.read(() => true).pipe(
      // A stopped log fails immediately. Retrying without a delay would starve the event loop.
      Effect.catchAll(() => Effect.as(Effect.sleep(Duration.millis(config.repeatMs)), false)),
      Effect.flatMap((leads) => post({ _tag: "verified", by, leads }))
    )
    return Effect.zipRight(publish, FiberHandle.run(verification, watched("leadership check", answer)))
  })

  // ------------------------------------------------------------------ handing over

  const handOver = Effect.fnUntraced(function*({ cuts, to }: Extract<Mail, { readonly _tag: "hand-over" }>) {
    const reign = electing.offerable(to)
    const health = yield* detector.health
    if (reign === null || !health.has(to)) return false
    if (!(yield* links.send(to, "leadership", { _tag: "offer", reign: ref(reign), cuts }))) return false
    const withinMs = Timeouts.of(config, "handoverMs", longestOf(health))
    electing.offered(to, nowMs() + withinMs)
    const look = Effect.delay(post({ _tag: "look" }), Duration.millis(withinMs))
    yield* FiberHandle.run(timer, watched("handover timeout", look))
    return true
  })

  const onMessage = ({ from, message }: Envelope<"leadership">): Effect.Effect<unknown> => {
    if (!electing.heeds(from, message)) return Effect.void
    if (message._tag === "offer") return PubSub.publish(offers, { reign: message.reign, cuts: message.cuts })
    const log = place()?.log
    return log === undefined
      ? Effect.void
      : FiberHandle.run(transfer, watched("leadership transfer", Effect.ignore(log.transfer(from))))
  }

  // ------------------------------------------------------------------ stepping

  const take = Effect.fnUntraced(function*(mail: Mail) {
    yield* follow()
    switch (mail._tag) {
      case "look":
        break
      case "received":
        for (const envelope of mail.envelopes) yield* onMessage(envelope)
        break
      case "down":
        electing.lost(mail.peer)
        break
      case "hand-over":
        Deferred.unsafeDone(mail.read, Effect.succeed(yield* handOver(mail)))
        break
      case "take-over":
        if (!electing.takeOver(mail.over)) break
        yield* links.send(mail.over.host, "leadership", { _tag: "taken", reign: mail.over })
        break
      case "verified":
        if (electing.assured(mail.by) && !mail.leads) yield* verify
        break
    }
    electing.expire(nowMs())
    yield* declare
    yield* publish
    if (mail._tag === "look" && mail.seen !== undefined) Deferred.unsafeDone(mail.seen, Effect.void)
  })

  const { hasNoticed, run } = takeEach(mailbox, yield* stalls.lastEnd, stalls.lastEnd, verify, take)
  yield* supervised("the election", run)
  yield* group.watch(() => post({ _tag: "look" }))
  const received = (envelopes: ReadonlyArray<Envelope<"leadership">>) => post({ _tag: "received", envelopes })
  yield* detector.watch((change) => {
    if (change._tag !== "down" || change.reason === "renewed") return Effect.void
    // Deliver a peer's remaining messages before reporting that it is down.
    return Effect.zipRight(
      Effect.flatMap(queues.drain("leadership"), received),
      post({ _tag: "down", peer: change.peerId })
    )
  })
  yield* supervised(
    "election messages",
    Effect.forever(Effect.flatMap(queues.take("leadership"), received))
  )
  yield* background(
    "election stall watcher",
    Stream.runForEach(stalls.changes, () => post({ _tag: "look" }))
  )
  yield* supervised("election timer", paced(config.repeatMs, tabIdleMs, post({ _tag: "look" })))

  const handOverRequests = by === "bully" && config.preempt ? yield* handoverTargets(standings.service) : Stream.empty
  const own = { handOverRequests, offers: Stream.fromPubSub(offers), awaitsHost: () => electing.awaitsHost, hasNoticed }
  return serviceOf(post, standings, own, group, callbacks, peerId, by)
})

/** Reads reigns from the group's log, and writes this node's own to it. */
const reading = Effect.fnUntraced(function*(electing: Electing, standings: Standings, nowMs: () => number) {
  const identity = yield* NodeIdentity
  const detector = yield* FailureDetector
  const group = yield* RaftGroup
  /** The group's standing at the start of the current step, so that one step sees one standing. */
  let place: GroupStanding | null = null
  /** The reign in `place.note`, parsed. Null if there is no note. */
  let declared: Declared | null = null

  const publish = Effect.suspend(() => {
    if (!standings.update(electing.standing)) return Effect.void
    // The group's membership decisions depend on the standing.
    group.look()
    return Effect.logDebug(standings.description)
  })

  const follow = Effect.fnUntraced(function*() {
    const before = place
    place = group.now()
    declared = place?.note == null ? null : place.note === before?.note ? declared : ReignNotes.parse(place.note)
    const newer = electing.look(place, declared)
    if (newer === null) return
    // Persist, fence and announce, in that order. A node that cannot persist a reign must stop.
    yield* Effect.orDie(identity.accept(newer.reign))
    electing.accept(newer)
    yield* publish
    yield* detector.tellReign(ref(newer.reign))
  })

  /** If this node leads, appends its next reign to the log. */
  const declare = Effect.suspend(() => {
    const next = electing.next(nowMs())
    if (next === null || !group.note(ReignNotes.bodyOf(next))) return Effect.void
    electing.note(next, nowMs())
    return Effect.logDebug(`declaring epoch ${next.reign.epoch} (${next.cause})`)
  })

  return { place: () => place, publish, follow, declare }
})

const guardOf = (
  electing: Electing,
  callbacks: Callbacks,
  self: PeerId,
  isGuest: boolean,
  look: () => void
): Omit<Guard, "left"> => ({
  mayChange: (voters) => electing.mayChange(voters, callbacks.holders),
  mayJoin: (reign, given) => {
    const before = electing.wants
    const may = electing.mayJoin(reign, given)
    if (electing.wants !== before) look()
    return may
  },
  accepted: () => electing.accepted === null ? null : ref(electing.accepted),
  seq: () => callbacks.weigh().seq,
  outranksUpTo: () => callbacks.weigh().outranksUpTo,
  seated: () => callbacks.weigh().seated,
  isSynced: () => {
    const epoch = electing.accepted?.epoch
    return electing.role === "host" && (callbacks.weigh().heldEpoch?.() ?? epoch) === epoch
  },
  stake: () => {
    const reign = electing.accepted
    const held = callbacks.weigh().heldEpoch?.()
    if (reign === null || held === undefined) return undefined
    // A guest without a match must not host one as the only member.
    const isNeeded = reign.members.includes(self) && (!isGuest || reign.members.length > 1)
    return held > 0 || isNeeded ? { reign, held } : undefined
  }
})

const serviceOf = (
  post: (mail: Mail) => Effect.Effect<unknown>,
  standings: Standings,
  own: Pick<ElectionService, "awaitsHost" | "hasNoticed" | "offers" | "handOverRequests">,
  group: RaftGroupService,
  callbacks: Callbacks,
  self: PeerId,
  by: ElectionStatus["by"]
): ElectionService => ({
  ...standings.service,
  ...own,
  handOver: Effect.fnUntraced(function*(to, cuts) {
    const read = yield* Deferred.make<boolean>()
    yield* post({ _tag: "hand-over", to, cuts, read })
    return yield* Deferred.await(read)
  }),
  takeOver: (reign) => Effect.asVoid(post({ _tag: "take-over", over: reign })),
  weigh: (next) =>
    Effect.sync(() => {
      callbacks.weigh = next
    }),
  holders: (next) =>
    Effect.sync(() => {
      callbacks.holders = next
    }),
  isMember: Effect.sync(() => group.now()?.voters.includes(self) === true),
  recover: group.recover,
  servers: group.servers,
  status: Effect.gen(function*() {
    const now = group.now()
    if (now === null) return { by, group: null, term: null, voters: [], index: null }
    const { group: id, log, term, voters } = now
    return { by, group: id, term, voters, index: yield* log.applied }
  })
})
