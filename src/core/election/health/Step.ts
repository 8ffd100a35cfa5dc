/** The failure detector's step function, which takes an input and returns actions. It has no clock or I/O. */
import type { Reach } from "../../../protocol/Heartbeat.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { equals } from "../../../protocol/Reign.ts"
import * as AdaptiveTimeout from "./AdaptiveTimeout.ts"
import { Congestion } from "./Congestion.ts"
import * as CutOff from "./CutOff.ts"
import * as Path from "./Path.ts"
import * as Resting from "./Resting.ts"
import { look } from "./Stalled.ts"
import {
  deafFactor,
  type HeartbeatContent,
  type Input,
  isAtRest,
  isDeaf,
  isSilent,
  type Linked,
  type Output,
  rememberedBeats,
  type Sight,
  type State,
  type Watched
} from "./State.ts"
import * as Timeouts from "./Timeouts.ts"
import * as Traffic from "./Traffic.ts"

/**
 * The maximum age, in heartbeat intervals beyond the round trip, of the latest datagram known to have arrived. The
 * peer's echo and this node's next check each add up to one interval. Anything older means that datagrams may be
 * blocked.
 */
const passingHeartbeats = 2.5
/** This many consecutive lost heartbeats in either direction indicate an outage. Random loss rarely drops as many. */
const cutBeats = 10
/** Reordering never delays a heartbeat by more than this many numbers. */
const lateHeartbeats = 20
/** How often to dial a relayed peer directly while datagrams reach it. */
const dialEveryMs = 250
/** The weight of a new sample in the smoothed round-trip time (alpha in RFC 6298). */
const rttGain = 1 / 8
/** The maximum `echoAgeMs` in a heartbeat. */
const echoAgeMsMax = 3_600_000

const nothing: ReadonlyArray<never> = []

export const step = <P extends Linked>(state: State<P>, input: Input<P>): ReadonlyArray<Output<P>> => {
  switch (input._tag) {
    case "up":
      onUp(state, input.peer, Path.make(input.allowanceMs ?? 0), input.now)
      return nothing
    case "down":
      // Keep the state if it is the same process, whose heartbeat numbers continue.
      if (!input.renewed) state.peers.delete(input.peerId)
      CutOff.forget(state, input.hasLeft === true ? input.peerId : null)
      return nothing
    case "heard": {
      const entry = state.peers.get(input.from)
      if (entry === undefined) return nothing
      if (state.isPatient) resetTimeouts(entry, input.now)
      if (input.way === "datagram") entry.direct = input.heartbeat.number
      return [
        ...onHeard(state, entry, input.from, input.heartbeat, input.now),
        ...dialDirectly(state, entry, input.from, input.now)
      ]
    }
    case "tick":
      return onTick(state, input)
  }
}

/** Restarts a peer's timeouts, because it is allowed to be silent. */
const resetTimeouts = <P extends Linked>(entry: Watched<P>, now: number): void => {
  entry.heardAt = entry.echoedAt = entry.streamedAt = now
}

const slackOf = <P extends Linked>({ options }: State<P>, path: Path.Path): number =>
  Timeouts.of(options, "suspectAfterMs", Path.allowanceMs(path)) - options.suspectAfterMs

const onUp = <P extends Linked>(state: State<P>, peer: P, path: Path.Path, now: number): void => {
  if (state.congestion?.has(peer.peerId) === false) {
    state.congestion.set(peer.peerId, new Congestion(state.options.suspectAfterMs))
  }
  const known = state.peers.get(peer.peerId)
  if (known !== undefined) {
    known.peer = peer
    // Observers start afresh with every connection, so the next heartbeat must report the peer's reign again.
    known.reign = null
    // The new connection may take another route.
    known.path = path
    known.slackMs = slackOf(state, path)
    known.heardAt = known.echoedAt = known.streamedAt = now
    known.suspect = false
    known.leaving = known.rests = known.flows = false
    known.offeredSince = null
    return
  }
  state.peers.set(peer.peerId, {
    peer,
    heardAt: now,
    patience: AdaptiveTimeout.make(state.options.suspectAfterMs, now),
    path,
    slackMs: slackOf(state, path),
    suspect: false,
    suspectAt: 0,
    sentAt: [],
    heardNumber: 0,
    heardNumberAt: 0,
    behind: 0,
    echoed: state.sent,
    linkedAfter: state.sent,
    echoedAt: now,
    direct: 0,
    dialledAt: -Infinity,
    passed: 0,
    unechoing: 0,
    rttMs: null,
    reign: null,
    held: 0,
    eventsBehind: null,
    leaving: false,
    rests: false,
    offeredSince: null,
    streamed: 0,
    streamedAt: now
  })
}

// -------------------------------------------------------------------- incoming heartbeats

/** Stores what the peer says about itself. */
const noteReports = <P extends Linked>(entry: Watched<P>, heartbeat: HeartbeatContent): void => {
  entry.rests = heartbeat.rests === true
  entry.flows = heartbeat.flows === true
  entry.isCongested = heartbeat.congested === true
  entry.stores = heartbeat.stores
  entry.tab = heartbeat.tab
  entry.awaits = heartbeat.awaits
  entry.reach = heartbeat.reach
}

const onHeard = <P extends Linked>(
  state: State<P>,
  entry: Watched<P>,
  from: PeerId,
  said: HeartbeatContent,
  now: number
): ReadonlyArray<Output<P>> => {
  // Ignore an echo of a heartbeat that this node never sent.
  const heartbeat = said.echo > state.sent ? { ...said, echo: 0 } : said
  let outputs: Array<Output<P>> | undefined
  const hears = heartbeat.echo > entry.echoed
  const silentMs = now - entry.heardAt - entry.slackMs
  const deafMs = (now - Math.max(entry.echoedAt, entry.patience.backAt)) / deafFactor - entry.slackMs
  AdaptiveTimeout.learn(
    entry.patience,
    hears ? Math.max(silentMs, deafMs) : silentMs,
    deafMs,
    state.options.suspectAfterMs,
    now
  )
  if (entry.slackMs > 0) AdaptiveTimeout.raiseAfterStall(entry.patience, silentMs, state.options.suspectAfterMs)
  entry.heardAt = now
  if (hears) entry.echoedAt = now
  if (heartbeat.passed <= state.sent) entry.passed = Math.max(entry.passed, heartbeat.passed)
  if (entry.suspect && !isDeaf(entry, now)) {
    entry.suspect = false
    // Report its current reign first, since the one from before its silence is stale.
    if (heartbeat.number > entry.heardNumber) entry.reign = heartbeat.reign
    outputs = [
      { _tag: "reported", peerId: from, reign: entry.reign },
      { _tag: "recovered", peerId: from }
    ]
  }
  if (heartbeat.number <= entry.heardNumber && !isTrueCount(entry, heartbeat.number)) return outputs ?? nothing
  // A congested path drops and skips heartbeats too, and a new link would only add to its queue.
  const hasGaps = entry.flows || state.congestion?.get(from)?.isCongested === true
  if (endsCut(entry, heartbeat) && !hasGaps) (outputs ??= []).push({ _tag: "renew", peerId: from })
  entry.heardNumber = heartbeat.number
  entry.heardNumberAt = now
  noteReports(entry, heartbeat)
  entry.echoed = Math.max(entry.echoed, heartbeat.echo)
  measure(state, entry, heartbeat, hears, now)
  entry.held = heartbeat.held ?? 0
  const { behind = null } = heartbeat
  if ((behind === null) !== (entry.eventsBehind === null)) {
    ;(outputs ??= []).push({ _tag: "stalled", peerId: from, behind })
  }
  entry.eventsBehind = behind
  // A late heartbeat of the peer's previous process says nothing about this one.
  const isLeaving = heartbeat.leaving === true && heartbeat.echo > (entry.linkedAfter ?? 0)
  if (isLeaving && !entry.leaving) (outputs ??= []).push({ _tag: "leaving", peerId: from })
  entry.leaving = isLeaving
  if (!equals(heartbeat.reign, entry.reign)) {
    entry.reign = heartbeat.reign
    ;(outputs ??= []).push({ _tag: "reported", peerId: from, reign: heartbeat.reign })
  }
  return outputs ?? nothing
}

/**
 * Whether `heardNumber` was forged, which shows as two successive heartbeats far below it. One spoofed datagram must
 * not make all later heartbeats look old.
 */
const isTrueCount = <P extends Linked>(entry: Watched<P>, number: number): boolean => {
  if (entry.heardNumber - number <= lateHeartbeats) return false
  const isAdvancing = entry.behind > 0 && number > entry.behind
  entry.behind = isAdvancing ? 0 : number
  return isAdvancing
}

/**
 * Whether this heartbeat ends a network outage: many of the peer's heartbeats were lost, or its echo shows that many of
 * this node's were. A paused process does not count. If this node was paused, the echo stalls but does not jump. If the
 * peer was, it sent no stale echoes before the jump. A resting peer skips heartbeats, so its gap has to be longer.
 */
const endsCut = <P extends Linked>(entry: Watched<P>, heartbeat: HeartbeatContent): boolean => {
  const gapMax = cutBeats + (entry.rests ? Resting.peerHeartbeats : 0)
  const lost = entry.heardNumber > 0 && heartbeat.number - entry.heardNumber > gapMax
  const unheard = heartbeat.echo - entry.echoed > gapMax && entry.unechoing >= cutBeats
  entry.unechoing = heartbeat.echo > entry.echoed ? 0 : entry.unechoing + 1
  return lost || unheard
}

/** Updates the round-trip time from the echoed heartbeat, if its send time is still known. */
const measure = <P extends Linked>(
  state: State<P>,
  entry: Watched<P>,
  heartbeat: HeartbeatContent,
  isNewEcho: boolean,
  now: number
): void => {
  const { sent } = state
  const sentAt = sent - heartbeat.echo < rememberedBeats ? entry.sentAt[heartbeat.echo % rememberedBeats] : undefined
  if (heartbeat.echo === 0) return
  // The send time of an older heartbeat is forgotten, but on a narrow link it may really have taken that long.
  const ageMs = sentAt === undefined ? (sent - heartbeat.echo) * state.options.beatEveryMs : now - sentAt
  const sample = Math.max(0, ageMs - heartbeat.echoAgeMs)
  const congestion = state.congestion?.get(entry.peer.peerId)
  if (sentAt !== undefined || isNewEcho) congestion?.sample(sample, now)
  const queueSlackMs = congestion?.slackMs ?? 0
  entry.slackMs = Math.max(entry.slackMs, queueSlackMs)
  if (sentAt === undefined) return
  entry.rttMs = entry.rttMs === null ? sample : entry.rttMs + (sample - entry.rttMs) * rttGain
  // Idle processes all wake at the same moment, which makes a short path look long.
  if (!isNewEcho || state.isPatient) return
  Path.sample(entry.path, sample)
  const wasLong = entry.slackMs !== 0
  entry.slackMs = Math.max(slackOf(state, entry.path), queueSlackMs)
  // A LAN looks long while its nodes are busy starting. What was learned from their stalls no longer applies.
  if (wasLong && entry.slackMs === 0) entry.patience.ms = state.options.suspectAfterMs
}

// -------------------------------------------------------------------- time

const onTick = <P extends Linked>(state: State<P>, sight: Sight): ReadonlyArray<Output<P>> => {
  const { options, peers } = state
  const { now } = sight
  for (const entry of peers.values()) Traffic.look(state, entry, sight)
  const mayRest = Resting.mayRest(state, now)
  for (const entry of peers.values()) {
    entry.offeredSince = mayRest && Resting.offersRest(state, entry, now) ? entry.offeredSince ?? state.sent + 1 : null
    if (state.isPatient || isAtRest(entry)) resetTimeouts(entry, now)
  }
  const outputs = [...look(state, sight)]
  state.sent++
  state.lookedAt = now
  const reach = reachOf(state)
  for (const entry of peers.values()) {
    if (Traffic.replacesHeartbeat(state, entry) || mustPause(state, entry)) continue
    if (!isAtRest(entry) || Resting.isDue(state, entry)) outputs.push(heartbeatTo(state, entry, reach, now))
  }
  for (const [peerId, entry] of peers) {
    if (entry.suspect) {
      if (now - entry.suspectAt >= options.abandonAfterMs) outputs.push({ _tag: "abandon", peerId })
      continue
    }
    const deaf = isDeaf(entry, now)
    if (!isSilent(entry, now) && !deaf) continue
    entry.suspect = true
    entry.suspectAt = now
    CutOff.look(state)
    outputs.push({
      _tag: "suspected",
      peerId,
      silentMs: now - entry.heardAt,
      deafMs: deaf ? now - entry.echoedAt : null
    })
  }
  outputs.push({ _tag: "wake", afterMs: options.beatEveryMs })
  return outputs
}

const mustPause = <P extends Linked>({ congestion, leaving, options, sent }: State<P>, entry: Watched<P>): boolean =>
  !leaving && sent - (entry.sentNumber ?? 0) < (congestion?.get(entry.peer.peerId)?.intervals(options.beatEveryMs) ?? 0)

/**
 * Requests a direct link to replace a relayed one. Heartbeats keep trying the direct route, so they detect that it
 * works again long before a redial would.
 */
const dialDirectly = <P extends Linked>(
  state: State<P>,
  entry: Watched<P>,
  peerId: PeerId,
  now: number
): ReadonlyArray<Output<P>> => {
  // A new request restarts the dial, so it must leave time to connect.
  const everyMs = dialEveryMs + 2 * Path.allowanceMs(entry.path)
  if (entry.peer.via.length === 0 || now - entry.dialledAt < everyMs || !pass(state, entry, now)) return nothing
  entry.dialledAt = now
  return [{ _tag: "renew", peerId }]
}

/**
 * Whether datagrams are known to reach the peer. Returns false if the round trip is so long that their loss would not
 * be noticed before the peer suspects this node.
 */
const pass = <P extends Linked>({ options, sent }: State<P>, entry: Watched<P>, now: number): boolean => {
  const { beatEveryMs, suspectAfterMs } = options
  const { passed, rttMs, sentAt, slackMs } = entry
  if (passed === 0 || rttMs === null || sent - passed >= rememberedBeats) return false
  const patienceMs = rttMs + passingHeartbeats * beatEveryMs
  return patienceMs + beatEveryMs < suspectAfterMs + slackMs && now - sentAt[passed % rememberedBeats]! <= patienceMs
}

/** This node's longest round trip. Null on a LAN, and while a peer is suspected or not yet measured. */
export const reachOf = <P extends Linked>({ peers }: State<P>): Reach | null => {
  let worstMs = 0
  for (const { path, suspect } of peers.values()) {
    if (suspect || path.samples === 0) return null
    if (Path.allowanceMs(path) > 0) worstMs = Math.max(worstMs, path.meanMs)
  }
  return worstMs === 0 ? null : { peers: peers.size, worstMs: Math.round(worstMs) }
}

const isAllCongested = <P extends Linked>({ congestion, peers }: State<P>): boolean =>
  Array.from(peers).every(([peerId, { suspect }]) => suspect || congestion?.get(peerId)?.wasRecentlyCongested)

const heartbeatTo = <P extends Linked>(
  state: State<P>,
  entry: Watched<P>,
  reach: Reach | null,
  now: number
): Output<P> => {
  const { eventsBehind, held, leaving, reign, sent } = state
  const { direct, heardNumber, heardNumberAt, peer, sentAt } = entry
  const way = peer.via.length === 0 && (isAtRest(entry) ? entry.passed >= entry.echoed : pass(state, entry, now))
    ? "datagram"
    : "both"
  sentAt[sent % rememberedBeats] = now
  entry.sentNumber = sent
  return {
    _tag: "beat",
    to: peer,
    heartbeat: {
      number: sent,
      echo: heardNumber,
      echoAgeMs: heardNumber === 0 ? 0 : Math.min(now - heardNumberAt, echoAgeMsMax),
      passed: direct,
      reign,
      held,
      ...(eventsBehind === null ? {} : { behind: eventsBehind }),
      ...(leaving ? { leaving } : {}),
      ...(entry.offeredSince === null ? {} : { rests: true }),
      ...(Traffic.isSteady(entry) && { flows: true }),
      ...(state.congestion?.get(peer.peerId)?.isCongested === true && isAllCongested(state) && { congested: true }),
      ...(reach === null ? {} : { reach })
    },
    way
  }
}
