/**
 * The failure detector's state, inputs and outputs.
 *
 * A peer is suspected when it has been silent for `suspectAfterMs`, or when its heartbeats show for twice as long that
 * it does not hear this node ("deaf"), in which case no stream works in either direction. False alarms lengthen the
 * timeout (`AdaptiveTimeout`), and so does a long path (`Path`). A peer that stays suspected for `abandonAfterMs` is disconnected.
 *
 * All times are milliseconds of this node's running time (`RunningTime`), so its own pauses never make it suspect a
 * peer.
 */
import type { Heartbeat, Reach, TabState } from "../../../protocol/Heartbeat.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { ReignRef } from "../../../protocol/Reign.ts"
import { type AdaptiveTimeout, mostMs } from "./AdaptiveTimeout.ts"
import type { Congestion } from "./Congestion.ts"
import type { Path } from "./Path.ts"

export interface Options {
  /**
   * The interval between heartbeats.
   * @default 50
   */
  readonly beatEveryMs: number
  /**
   * How long a peer may be silent before it is suspected. False alarms lengthen this for that peer.
   * @default 250
   */
  readonly suspectAfterMs: number
  /**
   * How long a peer may stay suspected before it is disconnected.
   * @default 10000
   */
  readonly abandonAfterMs: number
  /**
   * A node that is behind its host and receives no events for this long is stalled.
   * @default 2000
   */
  readonly stalledAfterMs: number
  /**
   * Whether the game is played over the internet. A node whose peers all fall silent together then waits 5 s before it
   * plays alone, and new rooms get their game's `internetDefaults`.
   * @default false, except for tabs and other nodes that use WebRTC
   */
  readonly isInternet?: boolean | undefined
}

/** The parts of a peer that the detector needs. `via` lists the nodes that relay its link. */
export interface Linked {
  readonly peerId: PeerId
  readonly via: ReadonlyArray<PeerId>
}

/** The detector's state for one linked peer. */
export interface Watched<P extends Linked> {
  peer: P
  heardAt: number
  readonly patience: AdaptiveTimeout
  path: Path
  /** How much the path adds to `patience`, as of the last heartbeat. */
  slackMs: number
  suspect: boolean
  /** When the current suspicion began. */
  suspectAt: number
  /** The send times of recent heartbeats, indexed by number modulo `rememberedBeats`. */
  readonly sentAt: Array<number>
  /** The last heartbeat that was sent to the peer. */
  sentNumber?: number
  heardNumber: number
  heardNumberAt: number
  /** The last heartbeat number that was too far below `heardNumber` to be merely late, or 0. */
  behind: number
  /** The latest of this node's heartbeats that the peer has echoed. */
  echoed: number
  /** This node's last heartbeat before it linked to this process. Only this process can echo a later one. */
  readonly linkedAfter?: number
  /** When `echoed` last increased. */
  echoedAt: number
  /** The peer's latest heartbeat that arrived as a datagram. */
  direct: number
  /** When a direct link was last requested to replace the relayed one. */
  dialledAt: number
  /** The latest of this node's heartbeats that the peer received as a datagram. */
  passed: number
  /** The number of consecutive heartbeats from the peer that echoed nothing new. */
  unechoing: number
  /** The smoothed round-trip time, or null before the first measurement. */
  rttMs: number | null
  /** The accepted reign that the peer last reported. */
  reign: ReignRef | null
  /** How many events the peer's logs hold. */
  held: number
  /** How many events the peer is behind its host, if it reports being stalled. */
  eventsBehind: number | null
  /** Whether the peer is shutting down. */
  leaving: boolean
  /** Whether the peer can store moves, if it reports that. */
  stores?: boolean | undefined
  /** Whether the peer reports that all its paths are congested. */
  isCongested?: boolean
  /** The state of the peer's browser tab, if it runs in one. */
  tab?: TabState | undefined
  /** The absent nodes that the peer is waiting for. */
  awaits?: ReadonlyArray<PeerId> | undefined
  /** The longest round trip from the peer, if it reports one. */
  reach?: Reach | undefined
  /**
   * Whether the peer's last heartbeat offered rest. `offeredSince` is this node's first heartbeat that did (see
   * `Resting`).
   */
  rests: boolean
  offeredSince: number | null
  /**
   * Whether the peer's last heartbeat reported steady traffic, and for how many ticks its own has arrived (see `Traffic`).
   */
  flows?: boolean
  fedLooks?: number
  /** The bytes received over its link. `streamedAt` is when that last grew, or when the idle timer was reset. */
  streamed: number
  streamedAt: number
}

/** Mutated in place, because heartbeats are frequent and there may be many peers. */
export interface State<P extends Linked> {
  readonly options: Options
  readonly peers: Map<PeerId, Watched<P>>
  /** The reign that this node's heartbeats report. */
  reign: ReignRef | null
  /** How many events this node's logs hold. */
  held: number
  /** When this node last received an event or was up to date. */
  fedAt: number
  /** How many events this node is behind its host, if it is stalled. */
  eventsBehind: number | null
  /** Whether this node is shutting down. */
  leaving: boolean
  /** The number of the last heartbeat. One counter serves all peers, so a reconnected peer never sees it go back. */
  sent: number
  /** When the peers were last checked for silence. */
  lookedAt: number
  /** Whether this node's last heartbeats allowed its peers to slow down, so that their silence means nothing. */
  isPatient?: boolean
  /** Whether traffic may stand in for heartbeats. */
  countsTraffic?: boolean
  /** Until when this node assumes that its own network has failed (see `CutOff`). */
  cutOffUntil: number
  /** Kept only over the internet. A peer's entry outlasts its link, which a long queue may break. */
  readonly congestion?: Map<PeerId, Congestion>
}

/** The measurements passed in with each tick. */
export interface Sight {
  readonly now: number
  /** How many events this node's logs hold. */
  readonly held: number
  /** The bytes received over a peer's link. */
  readonly streamed: (peer: PeerId) => number
}

/** `now` must never decrease between steps. */
export type Input<P extends Linked> =
  /** A link came up, or was replaced by a new connection to the same process. */
  | { readonly _tag: "up"; readonly now: number; readonly peer: P; readonly allowanceMs?: number }
  /** With `renewed`, the process is the same and `up` follows immediately. `hasLeft`: it is not coming back. */
  | { readonly _tag: "down"; readonly peerId: PeerId; readonly renewed: boolean; readonly hasLeft?: boolean }
  | {
    readonly _tag: "heard"
    readonly now: number
    readonly from: PeerId
    readonly heartbeat: HeartbeatContent
    readonly way: "datagram" | "link"
  }
  /** Time to send heartbeats and check for silent peers. */
  | ({ readonly _tag: "tick" } & Sight)

/** A heartbeat without its addressing fields. */
export type HeartbeatContent = Pick<
  Heartbeat,
  | "number"
  | "echo"
  | "echoAgeMs"
  | "passed"
  | "reign"
  | "held"
  | "behind"
  | "leaving"
  | "rests"
  | "flows"
  | "congested"
  | "stores"
  | "tab"
  | "reach"
  | "awaits"
>

/** The actions that the driver must perform, in order. */
export type Output<P extends Linked> =
  /**
   * Send a heartbeat. `way` is `both` if datagrams may not get through, so that the link carries it before the peer
   * suspects this node. If the peer accepts no datagrams, `datagram` also uses the link.
   */
  | {
    readonly _tag: "beat"
    readonly to: P
    readonly heartbeat: HeartbeatContent
    readonly way: "datagram" | "both"
  }
  /** `deafMs` is how long the peer has not heard this node, if that is the reason for suspecting it, otherwise null. */
  | {
    readonly _tag: "suspected"
    readonly peerId: PeerId
    readonly silentMs: number
    readonly deafMs: number | null
  }
  | { readonly _tag: "recovered"; readonly peerId: PeerId }
  /** The peer's accepted reign changed, or is being reported again after it recovered. */
  | { readonly _tag: "reported"; readonly peerId: PeerId; readonly reign: ReignRef | null }
  /** A peer, or this node if `peerId` is null, is stalled `behind` events behind. `behind` is null when it resumes. */
  | { readonly _tag: "stalled"; readonly peerId: PeerId | null; readonly behind: number | null }
  /** The peer is shutting down. */
  | { readonly _tag: "leaving"; readonly peerId: PeerId }
  /** Send a keepalive over the peer's link. */
  | { readonly _tag: "here"; readonly peerId: PeerId }
  /**
   * Redial the peer. Either its stream may be stuck in retransmission backoff after an outage, or its link is relayed
   * and a direct one is now possible.
   */
  | { readonly _tag: "renew"; readonly peerId: PeerId }
  /** Close the link: the peer has been suspected for too long, or is heard while its link delivers nothing. */
  | { readonly _tag: "abandon"; readonly peerId: PeerId }
  /** When the next tick is due. */
  | { readonly _tag: "wake"; readonly afterMs: number }

/** The number of heartbeat send times kept for measuring round trips. */
export const rememberedBeats = 64

export const initial = <P extends Linked>(options: Options, reign: ReignRef | null): State<P> => ({
  options,
  peers: new Map(),
  reign,
  held: 0,
  fedAt: -Infinity,
  eventsBehind: null,
  leaving: false,
  sent: 0,
  lookedAt: -Infinity,
  cutOffUntil: -Infinity,
  ...options.isInternet === true && { congestion: new Map() }
})

/**
 * The timeout for a deaf peer, as a multiple of that for a silent one. An echo needs one heartbeat in each direction.
 */
export const deafFactor = 2

/** Whether both sides have agreed to rest, so that silence means nothing. */
export const isAtRest = <P extends Linked>({ offeredSince, rests }: Watched<P>): boolean =>
  rests && offeredSince !== null

export const isSilent = <P extends Linked>({ heardAt, patience, slackMs }: Watched<P>, now: number): boolean =>
  now - heardAt >= patience.ms + slackMs

/** Whether the peer has gone too long without echoing this node's heartbeats. */
export const isDeaf = <P extends Linked>({ echoedAt, patience, slackMs }: Watched<P>, now: number): boolean =>
  now - echoedAt >= (patience.ms + slackMs) * deafFactor

/** Returns the invariants that the state violates. It must be empty after every step. */
export const invariants = <P extends Linked>(state: State<P>): ReadonlyArray<string> => {
  const { eventsBehind, fedAt, lookedAt, options: { stalledAfterMs, suspectAfterMs }, peers } = state
  const broken: Array<string> = []
  if (eventsBehind !== null && (eventsBehind <= 0 || lookedAt - fedAt < stalledAfterMs)) {
    broken.push("this node is stalled only if it is behind and has received no events for stalledAfterMs")
  }
  for (const [id, entry] of peers) {
    const must = (holds: boolean, what: string): unknown => holds || broken.push(`${id} ${what}`)
    const { echoed, echoedAt, heardAt, heardNumber, patience, peer, rttMs, sentAt, suspect, suspectAt } = entry
    must(peer.peerId === id, "is stored under its own id")
    must(sentAt.length <= rememberedBeats, "has at most rememberedBeats send times")
    must(heardNumber >= 0 && echoed >= 0, "has non-negative heartbeat numbers")
    must(echoedAt <= heardAt, "has no echo later than its last message")
    must(rttMs === null || (rttMs >= 0 && rttMs < Infinity), "has a finite, non-negative round-trip time")
    must(patience.ms >= suspectAfterMs && patience.ms <= mostMs(suspectAfterMs), "has a timeout within bounds")
    if (suspect) {
      must(suspectAt <= lookedAt, "is suspected only during a tick")
      must(suspectAt - echoedAt >= suspectAfterMs, "is suspected only after a full timeout of silence")
    } else {
      must(
        !isSilent(entry, lookedAt) && !isDeaf(entry, lookedAt),
        "is suspected once its heartbeats or echoes time out"
      )
    }
  }
  return broken
}
