/**
 * Implements `Election` with the bully algorithm. It drives `core/election/bully` with events from the links, the failure
 * detector and the clock. One fiber runs the steps; everything else only posts inputs to its mailbox.
 */
import { Clock, Deferred, Effect, Layer, Mailbox, PubSub, Stream } from "effect"
import { invariants } from "../../../core/election/bully/Invariants.ts"
import type { Input } from "../../../core/election/bully/State.ts"
import * as Bully from "../../../core/election/bully/State.ts"
import { step } from "../../../core/election/bully/Step.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { equals, ref, type Reign } from "../../../protocol/Reign.ts"
import { Election, type ElectionService, type Standing } from "../../../services/Election.ts"
import { type Envelope, MessageQueues } from "../../../services/MessageQueues.ts"
import { type Detector, FailureDetector, type HealthChange } from "../../../services/network/FailureDetector.ts"
import { Medium } from "../../../services/network/Medium.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { Stalls } from "../../../services/network/Stalls.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { Inspector } from "../../../services/node/Inspector.ts"
import { Invariants } from "../../../services/node/Invariants.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { background, supervised } from "../../../services/node/Supervisor.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import { Pairing } from "../../../services/tab/Pairing.ts"
import { takeEach } from "./ElectionMailbox.ts"
import { HeldBack, waking } from "./HeldBack.ts"
import { LightClients } from "./LightClients.ts"
import * as Overtaking from "./Overtaking.ts"
import { Standings } from "./Standings.ts"
import * as Timers from "./Timers.ts"

/**
 * The election is blocked while it stores a reign. If the disk hangs, the inputs that pile up describe a cluster that
 * no longer exists: acting on a host's death seconds ago would depose the host that has replaced it since.
 */
const makeBacklog = Effect.gen(function*() {
  const { coordinatorMs } = yield* ClusterConfig
  const identity = yield* NodeIdentity
  const clock = yield* Effect.clock
  /** The reign that is being stored, or was stored last. */
  let storing: Reign | null = null
  /** Whether, since that write began, its host has gone or a peer has reported another reign. */
  let hasChanged = false
  /** True from a write that was overtaken until the `caught-up` input, which is posted behind all outdated ones. */
  let isBehind = false

  return {
    note: (change: HealthChange): void => {
      if (change._tag === "reported") hasChanged ||= change.reign !== null && !equals(change.reign, storing)
      else if (change._tag === "down") hasChanged ||= change.peerId === storing?.host && change.reason !== "renewed"
    },
    /**
     * Stores the reign. Returns false if that was slow and, meanwhile, its host went or a peer moved to another reign; slowness alone is not enough,
     * or a node with a slow disk could never host. A node that cannot store a reign must stop, because it would forget
     * its promise after a restart.
     */
    store: Effect.fnUntraced(function*(reign: Reign) {
      const startNanos = clock.unsafeCurrentTimeNanos()
      storing = reign
      hasChanged = false
      yield* Effect.orDie(identity.accept(reign))
      isBehind = hasChanged && Number(clock.unsafeCurrentTimeNanos() - startNanos) / 1e6 > coordinatorMs
      return !isBehind
    }),
    /** Whether to apply an input. Until `caught-up`, messages and timeouts are dropped; peers repeat what matters. */
    admits: ({ _tag }: Input): boolean => {
      if (_tag === "caught-up") isBehind = false
      return !isBehind || (_tag !== "received" && _tag !== "timer")
    }
  }
})

/** An entry in the election fiber's mailbox. */
interface Mail {
  /** Null to only check for a stall. */
  readonly input: Bully.Input | null
  /** For a timeout: identifies the `set` call that it belongs to. */
  readonly setting?: object
  /** Completed when the input's step has been carried out. */
  readonly read?: Deferred.Deferred<void>
}

const standingOf = (state: Bully.State): Standing => ({
  role: Bully.role(state),
  reign: state.accepted,
  claim: state.phase._tag === "claiming" ? state.phase.reign : null,
  cause: state.cause,
  over: Bully.endedByConsent(state)
})

const received = ({ from, message }: Envelope<"bully">): Mail => ({ input: { _tag: "received", from, message } })

/** The failure detector's part of a `Moment`. */
const healthOf = (
  { cutOffMs, health, tooSlow, well }: Detector,
  hasJustWoken: boolean
) =>
  Effect.map(
    Effect.all([cutOffMs, health, tooSlow, well, HeldBack, Pairing]),
    ([waitMs, peers, tooSlow, well, isHeldBack, pairing]) => {
      const isMember = pairing?.mayHost() === true
      const isEntitled = isMember && pairing.membership?._tag === "alone"
      return {
        silentMs: (peer: PeerId) => peers.get(peer)?.silentMs ?? Infinity,
        allowanceMs: (peer: PeerId) => peers.get(peer)?.allowanceMs ?? 0,
        isCutOff: !isEntitled && (waitMs > 0 || hasJustWoken),
        isHeldBack: isMember ? pairing.awaitsPlayers() : pairing?.isOpen === false || isHeldBack(peers),
        isEntitled,
        tooSlow,
        well
      }
    }
  )

/** Translates a health change into election inputs. */
const mailOf = (change: HealthChange): ReadonlyArray<Mail> => {
  switch (change._tag) {
    case "up":
      return [{ input: { _tag: "up", peer: change.peer.peerId, preempts: change.peer.preempts } }]
    case "down": {
      // The same process reconnected, so the peer was never lost.
      if (change.reason === "renewed") return []
      const down: Mail = { input: { _tag: "down", peer: change.peerId } }
      // An abandoned peer may still be alive, so it is reported as silent first.
      return change.reason === "abandoned" ? [{ input: { _tag: "suspected", peer: change.peerId } }, down] : [down]
    }
    case "suspected":
    case "recovered":
    case "leaving":
      return [{ input: { _tag: change._tag, peer: change.peerId } }]
    case "reported":
      return [{ input: { _tag: "reported", peer: change.peerId, reign: change.reign } }]
    case "stalled":
      return []
  }
}

const textbookMessages: ReadonlySet<string> = new Set(["election", "ok", "coordinator"])

/** Logs outgoing messages. With the textbook algorithm, its three messages are logged at `info`, with the peer's name. */
const makeLogSent = Effect.map(
  Effect.all([ClusterConfig, PeerLinks]),
  ([{ textbook }, links]) => ({ message: { _tag }, to }: Extract<Bully.Output, { readonly _tag: "send" }>) =>
    textbook === true && textbookMessages.has(_tag)
      ? Effect.flatMap(links.peers, (peers) =>
        Effect.annotateLogs(Effect.logInfo(`${_tag.toUpperCase()} sent`), {
          to: peers.find(({ peerId }) => peerId === to)?.name ?? to.slice(0, 8)
        }))
      : Effect.logDebug(`${_tag} to ${to}`)
)

/** Provides `Election`. The live node with the highest id becomes the host. */
export const layer = Layer.scoped(
  Election,
  Effect.gen(function*() {
    const config = yield* ClusterConfig
    const { acceptedBefore, peerId } = yield* NodeIdentity
    const backlog = yield* makeBacklog
    const inOrder = Overtaking.make()
    const links = yield* PeerLinks
    const queues = yield* MessageQueues
    const detector = yield* FailureDetector
    const stalls = yield* Stalls
    const woken = yield* waking
    const [medium, pairing] = yield* Effect.all([Medium, Pairing])
    const lightClients = yield* LightClients
    const { check } = yield* Invariants
    const inspector = yield* Inspector
    const logSent = yield* makeLogSent
    const clock = yield* Clock.clockWith(Effect.succeed)

    /**
     * Only `advance` changes it, on the election's fiber. `state.accepted` never returns to an older reign, and is stored
     * before any later output of its step is carried out.
     */
    let state = Bully.initial(peerId, config, acceptedBefore)
    let weigh: () => Bully.Moment["weight"] = () => ({ seated: false, seq: 0 as Bully.Moment["weight"]["seq"] })

    const standings = new Standings(standingOf(state))
    const mailbox = yield* Mailbox.make<Mail>()
    const post = (input: Bully.Input) => mailbox.offer({ input })
    const handOverRequests = yield* PubSub.sliding<{ readonly to: PeerId }>(1)
    const offers = yield* PubSub.sliding<Stream.Stream.Success<ElectionService["offers"]>>(4)
    const timers = yield* Timers.make<Bully.TimerName>(
      (name, setting) => mailbox.offer({ input: { _tag: "timer", name }, setting }),
      // A host without peers has nobody to announce its reign to.
      () => state.phase._tag === "hosting" ? detector.restWhileAlone() : null
    )
    inspector?.bully(() => ({ state, timer: timers.progress("phase") }))

    const publish = Effect.suspend(() =>
      standings.update(standingOf(state)) ? Effect.logDebug(standings.description) : Effect.void
    )

    const carryOut = (output: Bully.Output): Effect.Effect<unknown> => {
      switch (output._tag) {
        case "send":
          return Effect.zipRight(logSent(output), links.send(output.to, "bully", output.message))
        case "timer":
          return timers.set(output.name, output.ms)
        case "cancel":
          return timers.cancel(output.name)
        case "accept":
          // Persist, fence and announce, in that order, before answering anything else.
          return Effect.zipRight(publish, detector.tellReign(ref(output.reign)))
        case "abandon":
          return links.disconnect(output.peer, "abandoned")
        case "renew":
          return links.renew(output.peer)
        case "request-handover":
          return PubSub.publish(handOverRequests, { to: output.to })
        case "offer":
          return PubSub.publish(offers, { reign: output.reign, cuts: output.cuts })
      }
    }

    const advance: (input: Bully.Input) => Effect.Effect<unknown> = Effect.fnUntraced(function*(input: Bully.Input) {
      const health = yield* healthOf(detector, woken.isRecent())
      const now = Monotonic.nowMs(clock)
      // A pair that was asleep has not played since the split, however many it has on its side.
      const weight = pairing !== null && woken.mayBeReplaced() ? { ...weigh(), seated: false } : weigh()
      const result = step(state, input, { now, weight, ...health, ...lightClients })
      state = result.state
      check("bully", invariants, state)
      for (const output of result.outputs) {
        if (output._tag === "accept" && !(yield* backlog.store(output.reign))) {
          return yield* Effect.all([advance({ _tag: "fell-behind" }), carryOut(output), post({ _tag: "caught-up" })])
        }
        yield* carryOut(output)
      }
      yield* publish
    })

    const take = Effect.fnUntraced(function*({ input, read, setting = {} }: Mail) {
      const isStale = input?._tag === "timer" && !timers.isSet(input.name, setting)
      const inputs = input !== null && backlog.admits(input) && !isStale ? inOrder(input, state) : []
      for (const each of inputs) yield* advance(each)
      if (read !== undefined) Deferred.unsafeDone(read, Effect.void)
    })

    // Wait while the broker is unavailable: no node could hear the result of an election.
    const lastStall = Effect.zipRight(medium.there, stalls.lastEnd)
    const stalled = Effect.zipRight(woken.stalled, advance({ _tag: "stalled" }))
    const { hasNoticed, run } = takeEach(mailbox, -Infinity, lastStall, stalled, take)
    yield* supervised("the election", run)
    const hear = (envelopes: ReadonlyArray<Envelope<"bully">>) => mailbox.offerAll(envelopes.map(received))
    yield* detector.watch((change) => {
      backlog.note(change)
      const posted = mailbox.offerAll(mailOf(change))
      // Deliver a peer's remaining messages before reporting that it is down.
      return change._tag === "down" ? Effect.zipRight(Effect.flatMap(queues.drain("bully"), hear), posted) : posted
    })
    yield* supervised("election messages", Effect.forever(Effect.flatMap(queues.take("bully"), hear)))
    yield* background(
      "election stall watcher",
      Stream.runForEach(stalls.changes, () => mailbox.offer({ input: null }))
    )
    yield* post({ _tag: "start" })

    return {
      ...standings.service,
      hasNoticed,
      awaitsHost: () => false,
      handOverRequests: Stream.fromPubSub(handOverRequests),
      offers: Stream.fromPubSub(offers),
      handOver: Effect.fnUntraced(function*(to, cuts) {
        const read = yield* Deferred.make<void>()
        yield* mailbox.offer({ input: { _tag: "hand-over", to, cuts }, read })
        yield* Deferred.await(read)
        return state.phase._tag === "handing" && state.phase.to === to
      }),
      takeOver: (over) => Effect.asVoid(post({ _tag: "take-over", over })),
      paired: {
        claim: (formerPartner) => Effect.asVoid(post({ _tag: "entitled", formerPartner })),
        resign: Effect.asVoid(post({ _tag: "resign" }))
      },
      weigh: (next) =>
        Effect.sync(() => {
          weigh = next
        }),
      // No majority is needed, so there are no voters.
      holders: () => Effect.void,
      isMember: Effect.sync(() => pairing?.membership?._tag === "alone"),
      recover: Effect.sync(() => pairing !== null && (pairing.isRecovering = Bully.role(state) === "electing")),
      status: Effect.succeed({ by: "bully" as const, group: null, term: null, voters: [], index: null })
    }
  })
)
