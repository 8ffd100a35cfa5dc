/**
 * The state, inputs and outputs of the bully election.
 *
 * It follows Garcia-Molina, "Elections in a Distributed Computing System" (1982), with three additions: epochs as
 * fencing tokens, refusal of claims by peers that have a live host, and reigns that end by consent (handover and
 * healing).
 */
import type { BullyMessage, Weight } from "../../../protocol/Bully.ts"
import type { Cut } from "../../../protocol/Event.ts"
import type { Epoch, PeerId } from "../../../protocol/Ids.ts"
import { equals, type Reign, type ReignCause, type ReignRef } from "../../../protocol/Reign.ts"

/** Times in milliseconds. */
export interface Options {
  /** Whether this node wants to host when it has the highest id. */
  readonly preempt: boolean
  /**
   * Whether to run the algorithm as published: a node that loses its host sends ELECTION at once, and claims only when
   * `okMs` passes without an OK. Nodes of one cluster may differ in this.
   * @default false
   */
  readonly textbook?: boolean
  /** How long a node without state listens before it hosts. */
  readonly listenMs: number
  /**
   * Whether this node only joins a game that exists. It keeps listening until it finds a host, unless it has a stored
   * match to continue.
   * @default false
   */
  readonly guest?: boolean | undefined
  /** How long a higher node may take to claim by itself before ELECTION is sent to it. */
  readonly headStartMs: number
  /** How long to wait for OK. */
  readonly okMs: number
  /** How long to wait for COORDINATOR after OK. */
  readonly coordinatorMs: number
  /** How often unanswered messages are repeated. */
  readonly repeatMs: number
  /**
   * How long a host with an open link may take to answer a probe before another claimant is believed. It must tolerate
   * a host that stalls for 100 ms; a dead host is detected by other means.
   */
  readonly probeMs: number
  /** A higher node preempts no sooner than this after it has joined. */
  readonly preemptAfterMs: number
  /** How long a handover may take before the old host takes the reign back. */
  readonly handoverMs: number
}

export interface PeerState {
  /** The link is up, and the peer is not suspected. */
  readonly live: boolean
  readonly preempts: boolean
  /** It is about to stop, so it must not preempt. */
  readonly isLeaving: boolean
  /** When its link came up. */
  readonly upSince: number
  /** The accepted reign that it last reported. */
  readonly reported: ReignRef | null
  /** When COORDINATOR was last sent to it, how many times since its last answer, and whether it refused. */
  readonly toldAt: number
  readonly unanswered: number
  readonly refused: boolean
  /** How many times it has forced this node into a higher reign since it last followed one. */
  readonly overruled: number
  /** The rate limit on its claims: when the next one is due. */
  readonly claimDueAt: number
}

/** Why a reign begins, and which reigns it ends with their hosts' consent. */
export interface Grounds {
  readonly cause: ReignCause
  readonly over: ReadonlyArray<ReignRef>
}

/** A claim that is on hold until the host that it would depose answers a probe. */
export interface PendingClaim extends Grounds {
  readonly from: PeerId
  readonly reign: Reign
}

export type Phase =
  /** Just started, and listening for an existing host. */
  | { readonly _tag: "listening" }
  /** Following a host that appears to be alive. */
  | { readonly _tag: "following" }
  /** ELECTION sent to all higher live peers; waits for OK. */
  | { readonly _tag: "electing" }
  /** OK has arrived, or a higher node has a head start; waits for COORDINATOR. */
  | { readonly _tag: "awaiting" }
  /** COORDINATOR sent; waits for every live peer to answer or to be found down. */
  | Claiming
  | { readonly _tag: "hosting" }
  /** Has named a successor and stopped ordering events. */
  | { readonly _tag: "handing"; readonly to: PeerId }
  /** A host that was stalled asks its peers for their reigns. `offered`: it had offered its reign to another node. */
  | {
    readonly _tag: "verifying"
    readonly nonce: number
    readonly missing: ReadonlySet<PeerId>
    readonly offered: boolean
    /** Peers that have connected or recovered meanwhile. They are told of the reign if it resumes. */
    readonly returned?: ReadonlySet<PeerId>
  }
  /** A host that yielded to a heavier reign waits for the winner's claim. */
  | { readonly _tag: "yielding"; readonly to: ReignRef }
  /** Cannot host now, for example because a peer with a live host has refused it, and tries again after a while. */
  | { readonly _tag: "waiting" }

/** A claim without the consent of any host. */
export interface Claiming {
  readonly _tag: "claiming"
  readonly cause: ReignCause
  readonly reign: Reign
  readonly accepted: ReadonlySet<PeerId>
  /** Peers that follow a host that this node can reach too, with their reigns. That host's own answer decides. */
  readonly holding: ReadonlyMap<PeerId, ReignRef>
}

/** `cause` and `over` are those of the accepted reign. */
export interface State extends Grounds {
  readonly self: PeerId
  readonly options: Options
  /** A follower has accepted another node's reign, a host its own, and a claim is for a higher epoch than `accepted`. */
  readonly phase: Phase
  readonly accepted: Reign | null
  /** The accepted reign's host has reported that it does not host that reign. Never true while following. */
  readonly void: boolean
  /** The highest epoch seen anywhere, own claims included, so at least the accepted one. The next claim is above it. */
  readonly highest: Epoch
  /**
   * Epochs up to one step above this are plausible. It is the accepted epoch, or a later one that a peer insists on
   * (see `EpochLimits`).
   */
  readonly believed: number
  /** Never includes `self`. Every peer that `phase` waits for is here. */
  readonly peers: ReadonlyMap<PeerId, PeerState>
  /** Why the host was lost, for the next claim. */
  readonly lossCause: ReignCause
  /** Elections that a higher node has answered with OK since this node last claimed or followed a reign. */
  readonly deferrals?: number
  readonly pending: PendingClaim | null
  /** Peers that asked for an election while this node had a host. They wait for the result of a probe. */
  readonly askers: ReadonlySet<PeerId>
  readonly nonce: number
}

export type TimerName = "phase" | "repeat" | "probe" | "preempt"

export type Input =
  | { readonly _tag: "start" }
  | { readonly _tag: "up"; readonly peer: PeerId; readonly preempts: boolean }
  | { readonly _tag: "down"; readonly peer: PeerId }
  | { readonly _tag: "suspected"; readonly peer: PeerId }
  /** The peer is about to stop. */
  | { readonly _tag: "leaving"; readonly peer: PeerId }
  | { readonly _tag: "recovered"; readonly peer: PeerId }
  | { readonly _tag: "reported"; readonly peer: PeerId; readonly reign: ReignRef | null }
  | { readonly _tag: "received"; readonly from: PeerId; readonly message: BullyMessage }
  | { readonly _tag: "timer"; readonly name: TimerName }
  /** This node did not run for a while. */
  | { readonly _tag: "stalled" }
  /** Storing the accepted reign took so long that the inputs which arrived meanwhile are out of date. */
  | { readonly _tag: "fell-behind" }
  /** The link changes among those inputs have been applied, and the rest were dropped. */
  | { readonly _tag: "caught-up" }
  /** The host wants this peer to take over, and has ordered no events beyond the cuts. */
  | { readonly _tag: "hand-over"; readonly to: PeerId; readonly cuts: ReadonlyArray<Cut> }
  /** This node has become its pair's only member, so no other can host. */
  | { readonly _tag: "entitled"; readonly formerPartner: PeerId | null }
  /** This host has lost the right to show anything. */
  | { readonly _tag: "resign" }
  /** This node has everything up to the cuts of the handover that it was offered. */
  | { readonly _tag: "take-over"; readonly over: ReignRef }

/** The environment of a step. */
export interface Moment {
  /** Monotonic, in milliseconds. */
  readonly now: number
  /** The weight of this node's reign. `outranksUpTo` is set for a stored match (see `ColdStart.outranksUpTo`). */
  readonly weight: Pick<Weight, "seated" | "seq"> & { readonly outranksUpTo?: number }
  /** How many light clients a node serves. They count when a split heals. */
  readonly lightClientsAt?: (node: PeerId) => number
  /** The highest epoch that others may have used while this node was a light client. */
  readonly unseenEpoch?: () => number
  /** How long a peer has been silent, in milliseconds. */
  readonly silentMs: (peer: PeerId) => number
  /**
   * How long an answer from a peer may take on a long path, in milliseconds. Timeouts grow by it.
   * @default () => 0
   */
  readonly allowanceMs?: (peer: PeerId) => number
  /**
   * Whether this node seems to have lost its own network, so that it must not start a reign without any follower.
   * @default false
   */
  readonly isCutOff?: boolean
  /**
   * Whether other nodes may hold a newer match, so that this one may follow a host but must not become one.
   * @default false
   */
  readonly isHeldBack?: boolean
  /**
   * Whether all other nodes are held back, so that this one need not wait for a higher one.
   * @default false
   */
  readonly isEntitled?: boolean
  /** Overloaded nodes, possibly including this one. */
  readonly tooSlow: ReadonlyArray<PeerId>
  /** Nodes that have been healthy for a long time. */
  readonly well: ReadonlyArray<PeerId>
}

/**
 * Outputs must be carried out in order. `accept` must be stored (synced, with a data directory) before any later
 * output.
 */
export type Output =
  | { readonly _tag: "send"; readonly to: PeerId; readonly message: BullyMessage }
  | { readonly _tag: "timer"; readonly name: TimerName; readonly ms: number }
  | { readonly _tag: "cancel"; readonly name: TimerName }
  | { readonly _tag: "accept"; readonly reign: Reign }
  /** The peer does not answer required messages: close its link. */
  | { readonly _tag: "abandon"; readonly peer: PeerId }
  /** The peer sends heartbeats, but expected messages are missing: its stream may be stuck. */
  | { readonly _tag: "renew"; readonly peer: PeerId }
  /** The host should hand over to this peer. */
  | { readonly _tag: "request-handover"; readonly to: PeerId }
  | { readonly _tag: "offer"; readonly reign: ReignRef; readonly cuts: ReadonlyArray<Cut> }

export const initial = (self: PeerId, options: Options, acceptedBefore: Reign | null): State => ({
  self,
  options,
  phase: { _tag: "listening" },
  accepted: acceptedBefore,
  void: false,
  cause: "start",
  over: [],
  highest: (acceptedBefore?.epoch ?? 0) as Epoch,
  believed: acceptedBefore?.epoch ?? 0,
  peers: new Map(),
  lossCause: "start",
  deferrals: 0,
  pending: null,
  askers: new Set(),
  nonce: 0
})

export const livePeers = (state: State): ReadonlyArray<PeerId> =>
  [...state.peers].filter(([, peer]) => peer.live).map(([id]) => id).sort()

export const isLive = (state: State, peer: PeerId): boolean => state.peers.get(peer)?.live === true

/** Whether a peer is live and has reported that it follows this node's accepted reign. */
export const follows = (state: State, peer: PeerId): boolean => {
  const known = state.peers.get(peer)
  return known?.live === true && equals(known.reported, state.accepted)
}

/** Whether this node orders events now. */
export const hosts = (state: State): boolean => state.phase._tag === "hosting" && state.accepted !== null

/**
 * Whether this node has or is claiming a reign. If not, a peer that claims to follow it is mistaken, and is corrected.
 */
export const reigns = ({ phase: { _tag } }: State): boolean =>
  _tag === "claiming" || _tag === "hosting" || _tag === "handing" || _tag === "yielding" || _tag === "verifying"

export const role = (state: State): "host" | "peer" | "electing" =>
  hosts(state) ? "host" : state.phase._tag === "following" ? "peer" : "electing"

/**
 * The reigns that this one continues without a sync: handed over, or yielded in a heal. It excludes those that merely
 * did not object to a claim after a crash.
 */
export const endedByConsent = (state: State): ReadonlyArray<ReignRef> =>
  state.cause === "handover" || state.cause === "heal" ? state.over : []
