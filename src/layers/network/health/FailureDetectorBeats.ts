/**
 * Implements `FailureDetector` with heartbeats, sent as datagrams if the transport has them and over the links
 * otherwise. It drives `core/election/health` with link changes, heartbeats and time.
 */
import { Duration, Effect, Layer } from "effect"
import * as CutOff from "../../../core/election/health/CutOff.ts"
import * as Path from "../../../core/election/health/Path.ts"
import * as Health from "../../../core/election/health/State.ts"
import { reachOf, step } from "../../../core/election/health/Step.ts"
import { TooSlow } from "../../../core/election/health/TooSlow.ts"
import { protocolVersion } from "../../../protocol/Discovery.ts"
import type { Heartbeat } from "../../../protocol/Heartbeat.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { equals } from "../../../protocol/Reign.ts"
import { MessageQueues } from "../../../services/MessageQueues.ts"
import { BeatChannel, type HeartbeatSocket } from "../../../services/network/BeatChannel.ts"
import { FailureDetector, type HealthChange, type PeerHealth } from "../../../services/network/FailureDetector.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { Stalls } from "../../../services/network/Stalls.ts"
import { Activity } from "../../../services/node/Activity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { Invariants } from "../../../services/node/Invariants.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { repeatedly, supervised } from "../../../services/node/Supervisor.ts"
import { MessageTap, type Tap } from "../../../services/node/Tracing.ts"
import { type LinkChange, type Links, type Peer, PeerLinks } from "../../../services/PeerLinks.ts"
import { DiskHealth } from "../../../services/storage/DiskHealth.ts"
import { TabPresence } from "../../../services/tab/TabPresence.ts"
import { handleEach } from "../queues/HandleEach.ts"
import { Subscribers } from "../queues/Subscribers.ts"
import { Awaited } from "./Awaited.ts"
import { restMs, Solitude } from "./Solitude.ts"

/** The maximum number of changes buffered for a subscriber. One that falls further behind fails. */
const changesMax = 16_384

type PublishedOutput = Extract<Health.Output<Peer>, { readonly _tag: Exclude<HealthChange["_tag"], "up" | "down"> }>

const isPublished = (output: Health.Output<Peer>): output is PublishedOutput => {
  const { _tag } = output
  return _tag === "suspected" || _tag === "recovered" || _tag === "reported" || _tag === "stalled" || _tag === "leaving"
}

/** Logged once per stall. */
const noEvents = "The host's heartbeats arrive, but its events do not. The network may be dropping large packets "
  + "(a VPN, or a wrong MTU), unless the host's log reports another problem. Reconnecting."

const healthOf = ({ congestion, peers }: Health.State<Peer>, now: number): ReadonlyMap<PeerId, PeerHealth> => {
  const health = new Map<PeerId, PeerHealth>()
  for (const [peerId, watched] of peers) {
    const { awaits, eventsBehind: behind, heardAt, leaving, path, reach, reign, rttMs, suspect, tab } = watched
    const allowanceMs = congestion?.get(peerId)?.isNarrow ? Path.allowanceMsMax : Path.allowanceMs(path)
    const state = suspect ? "suspect" : "up"
    health.set(peerId, {
      peerId,
      state,
      rttMs,
      silentMs: now - heardAt,
      reign,
      behind,
      leaving,
      ...(allowanceMs > 0 && { allowanceMs }),
      ...(reach && { reach }),
      ...(congestion?.get(peerId)?.isNarrow && { isNarrow: true }),
      ...(watched.isCongested && { isCongested: true }),
      ...(tab && { tab }),
      ...(awaits && { awaits })
    })
  }
  return health
}

type Suspected = Extract<Health.Output<Peer>, { readonly _tag: "suspected" }>
const suspicion = (name: string, { deafMs, silentMs }: Suspected): string =>
  deafMs === null
    ? `no heartbeat from ${name} for ${Math.round(silentMs)} ms`
    : `${name} has had no heartbeat from this node for ${Math.round(deafMs)} ms`

/**
 * How many heartbeats each node has sent, by its own count. Suspected peers are omitted, so that a dead process is not
 * taken for a slow one.
 */
const heartbeatsOf = (self: PeerId, { peers, sent }: Health.State<Peer>): ReadonlyMap<PeerId, number> =>
  new Map([
    [self, sent],
    ...Array.from(peers).flatMap(([id, { heardNumber, suspect }]) => suspect ? [] : [[id, heardNumber] as const])
  ])

const inputOf = (change: LinkChange, links: Links, now: number): Health.Input<Peer> => {
  if (change._tag === "down") {
    const { isDropped, peerId, reason } = change
    const hasLeft = reason === "left" || (reason === "closed" && isDropped !== true)
    return { _tag: "down", peerId, renewed: reason === "renewed", hasLeft }
  }
  const peer = { ...change.peer, via: change.peer.via }
  return { _tag: "up", now, peer, allowanceMs: links.allowanceMs(peer.peerId) }
}

/** The changes that bring a new subscriber up to date. */
function* presentIn(state: Health.State<Peer>, ranMs: () => number): Generator<HealthChange> {
  for (const [peerId, { eventsBehind: behind, heardAt, leaving, peer, reign, suspect }] of state.peers) {
    yield { _tag: "up", peer }
    if (behind !== null) yield { _tag: "stalled", peerId, behind }
    if (reign !== null) yield { _tag: "reported", peerId, reign }
    if (leaving) yield { _tag: "leaving", peerId }
    if (suspect) yield { _tag: "suspected", peerId, silentMs: ranMs() - heardAt }
  }
}

/** A private cluster never falls back to plain text, even on links or a channel that predate encryption. */
const usableChannel: Effect.Effect<HeartbeatSocket, never, BeatChannel | ClusterConfig | PeerLinks> = Effect.gen(
  function*() {
    const channel = yield* BeatChannel
    if ((yield* ClusterConfig).invitation === undefined) return channel
    if ((yield* PeerLinks).admission === undefined) {
      return yield* Effect.dieMessage(
        "These links cannot be encrypted. Build them with PeerLinksOver, or remove the invitation."
      )
    }
    return channel.protect === undefined
      ? { ...channel, send: () => Effect.succeed(false), take: Effect.never }
      : channel
  }
)

/** Returns a function for the parts of a heartbeat that other layers know. */
const reporter = Effect.map(
  Effect.all([TabPresence, Awaited, DiskHealth]),
  ([presence, awaited, disk]) => (): Pick<Heartbeat, "awaits" | "stores" | "tab"> => {
    const tab = presence()
    const awaits = awaited()
    return {
      ...(disk && { stores: disk.problem() === null }),
      ...(tab && { tab }),
      ...(awaits.length > 0 && { awaits: awaits.slice(0, 4) })
    }
  }
)

/** Tabs and runners slow down together with their cluster, and other nodes while they are alone. */
const pacing = Effect.fnUntraced(function*(tooSlow: TooSlow) {
  const activity = yield* Activity
  const clock = yield* Effect.clock
  const stalls = yield* Stalls
  const solitude = new Solitude(stalls.ranMs)
  const restWhileAlone = activity === null ? solitude.rest : () => null
  stalls.restWith(restMs, restWhileAlone)
  const pause = (ms: number): Effect.Effect<void> => {
    const rest = restWhileAlone()
    if (rest !== null) tooSlow.pause()
    return rest ?? activity?.rest(ms, activity.slowMs()) ?? clock.sleep(Duration.millis(ms))
  }
  return { pause, restWhileAlone, solitude }
})

export const layer = Layer.scoped(
  FailureDetector,
  Effect.gen(function*() {
    const config = yield* ClusterConfig
    const identity = yield* NodeIdentity
    const links = yield* PeerLinks
    const queues = yield* MessageQueues
    const channel = yield* usableChannel
    const { ranMs } = yield* Stalls
    const activity = yield* Activity
    const clock = yield* Effect.clock
    const ownReports = yield* reporter
    const invariants = yield* Invariants
    const tap = yield* MessageTap

    const state = Health.initial<Peer>(config, identity.acceptedBefore)
    state.countsTraffic = activity?.isTab === true
    const tooSlow = new TooSlow(config.beatEveryMs)
    const { pause, restWhileAlone, solitude } = yield* pacing(tooSlow)
    let held = () => 0
    let isStallExpected = () => false
    let idle: Heartbeat["idle"]
    const changes = new Subscribers<HealthChange>("peer health", changesMax, "dying")

    const heartbeatTo = ({ heartbeat, to, way }: Extract<Health.Output<Peer>, { readonly _tag: "beat" }>) => {
      const whole: Heartbeat = {
        hostless: protocolVersion,
        cluster: config.cluster,
        from: identity.peerId,
        to: to.peerId,
        ...heartbeat,
        ...(idle && { idle }),
        ...ownReports()
      }
      tap?.(true, to.peerId, heartbeat.number, "beat", whole)
      return Effect.flatMap(
        channel.send(to, whole),
        (accepted) => accepted && way === "datagram" ? Effect.void : links.send(to.peerId, "beat", whole)
      )
    }

    const carryOut = (output: Health.Output<Peer>): Effect.Effect<unknown> => {
      switch (output._tag) {
        case "beat":
          return heartbeatTo(output)
        case "suspected":
          return Effect.logDebug(suspicion(state.peers.get(output.peerId)?.peer.name ?? output.peerId, output))
        case "stalled":
          return output.peerId === null && output.behind !== null && !isStallExpected()
            ? Effect.logWarning(noEvents)
            : Effect.void
        case "here":
          return links.send(output.peerId, "handshake", { _tag: "here" })
        case "renew":
          return links.renew(output.peerId)
        case "abandon":
          return links.disconnect(output.peerId, "abandoned")
        case "wake":
          return pause(output.afterMs)
        case "recovered":
        case "reported":
        case "leaving":
          return Effect.void
      }
    }

    const take = (input: Health.Input<Peer>): ReadonlyArray<Health.Output<Peer>> => {
      if (input._tag === "heard" && state.peers.has(input.from)) tapHeard(tap, input)
      const outputs = step(state, input)
      invariants.check("health", Health.invariants, state)
      // Publish immediately, so that changes are in the same order as the steps.
      for (const output of outputs) if (isPublished(output)) changes.publish(output)
      return outputs
    }
    const advance = (input: Health.Input<Peer>): Effect.Effect<unknown> => {
      const outputs = take(input)
      return outputs.length === 0 ? Effect.void : Effect.forEach(outputs, carryOut, { discard: true })
    }
    const hear = (from: PeerId, heartbeat: Heartbeat, way: "datagram" | "link"): Effect.Effect<unknown> => {
      if (from !== heartbeat.from) return Effect.void
      activity?.heard(from, heartbeat.idle)
      return advance({ _tag: "heard", now: ranMs(), from, heartbeat, way })
    }

    const present = () => presentIn(state, ranMs)

    yield* links.watch((change) =>
      Effect.sync(() => {
        activity?.linked(change._tag === "up" ? change.peer.peerId : change.peerId, change._tag === "up")
        take(inputOf(change, links, ranMs()))
        solitude.count(state.peers.size)
        changes.publish(change)
      })
    )
    yield* handleEach("heartbeat datagrams", channel.take, (heartbeat) => hear(heartbeat.from, heartbeat, "datagram"))
    yield* handleEach("link heartbeats", queues.take("beat"), ({ from, message }) => hear(from, message, "link"))
    yield* supervised(
      "failure detector",
      repeatedly(Effect.suspend(() => {
        if (state.isPatient) tooSlow.pause()
        else tooSlow.look(Monotonic.nowMs(clock), () => heartbeatsOf(identity.peerId, state))
        idle = activity?.announce()
        const heartbeats = advance({ _tag: "tick", now: ranMs(), held: held(), streamed: links.received })
        // Set afterwards: the tick that ends this node's patience still excuses the silence before it.
        state.isPatient = idle === "patient"
        return heartbeats
      }))
    )

    return {
      health: Effect.sync(() => healthOf(state, ranMs())),
      tooSlow: Effect.sync(() => tooSlow.nodes),
      well: Effect.sync(() => tooSlow.well),
      reach: Effect.sync(() => reachOf(state)),
      cutOffMs: Effect.sync(() => CutOff.remainingMs(state, ranMs())),
      changes: changes.stream(present),
      watch: (observer) => changes.watch(present, observer),
      behind: Effect.sync(() => state.eventsBehind),
      storers: () => new Map(Array.from(state.peers).flatMap(([id, one]) => one.suspect ? [] : [[id, one.stores]])),
      restWhileAlone,
      heldCounts: () => {
        const host = state.reign === null ? undefined : state.peers.get(state.reign.host)
        return host === undefined || !equals(host.reign, state.reign) ? null : { own: held(), hosts: host.held }
      },
      tellHeld: (next) => Effect.sync(() => void (held = next)),
      excuseStall: (isExpected) => Effect.sync(() => void (isStallExpected = isExpected)),
      tellReign: (reign) => Effect.sync(() => void (state.reign = reign)),
      tellLeaving: Effect.sync(() => void (state.leaving = true))
    }
  })
)

const tapHeard = (tap: Tap | null, { heartbeat, from }: Extract<Health.Input<Peer>, { _tag: "heard" }>) =>
  tap?.(false, from, heartbeat.number, "beat", heartbeat)
