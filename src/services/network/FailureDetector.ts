/** Tracks which linked peers are alive. Subscribe here rather than to `PeerLinks` to get all changes in one order. */
import { Context, type Effect, type Stream } from "effect"
import type { Reach, TabState } from "../../protocol/Heartbeat.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type { ReignRef } from "../../protocol/Reign.ts"
import type { Watch } from "../node/Watch.ts"
import type { LinkChange } from "../PeerLinks.ts"

export interface PeerHealth {
  readonly peerId: PeerId
  readonly state: "up" | "suspect"
  /** The smoothed round-trip time in milliseconds, or null before the first measurement. */
  readonly rttMs: number | null
  /**
   * How long an answer may take on the path to the peer, in milliseconds: the round trip plus four deviations. Timeouts
   * grow by it. It is absent on a LAN.
   */
  readonly allowanceMs?: number
  /** Milliseconds since the last message from the peer. */
  readonly silentMs: number
  /** The accepted reign that the peer last reported. */
  readonly reign: ReignRef | null
  /**
   * How many events the peer is behind its host if it is stalled (has received none for a long time), otherwise null.
   */
  readonly behind: number | null
  /** Whether the peer is shutting down. */
  readonly leaving: boolean
  /** The state of the peer's browser tab, if it runs in one. */
  readonly tab?: TabState
  /** The absent nodes that the peer, a returning tab, is waiting for. */
  readonly awaits?: ReadonlyArray<PeerId>
  /** The peer's own longest round trip. It is absent on a LAN. */
  readonly reach?: Reach
  /** Set if the path to the peer has been congested for a while. */
  readonly isNarrow?: true
  /** Set if the peer reports that its paths to all its peers are congested. */
  readonly isCongested?: true
}

/** A change in a peer's health. `up` comes first, and again after `down`; all other changes fall between the two. */
export type HealthChange =
  /**
   * A link came up (its peer starts unsuspected) or went down. If the same process reconnects, `up` follows at once.
   */
  | LinkChange
  | { readonly _tag: "suspected"; readonly peerId: PeerId; readonly silentMs: number }
  | { readonly _tag: "recovered"; readonly peerId: PeerId }
  /** The peer reported a different accepted reign. */
  | { readonly _tag: "reported"; readonly peerId: PeerId; readonly reign: ReignRef | null }
  /** The peer is shutting down and waits until nothing depends on it. */
  | { readonly _tag: "leaving"; readonly peerId: PeerId }
  /**
   * A peer, or this node if `peerId` is null, has stopped receiving the host's events. `behind` is null once it
   * resumes.
   */
  | { readonly _tag: "stalled"; readonly peerId: PeerId | null; readonly behind: number | null }

export interface Detector {
  /** The health of every peer whose link is up. */
  readonly health: Effect.Effect<ReadonlyMap<PeerId, PeerHealth>>
  /**
   * Overloaded nodes, possibly including this one. They have long been sending heartbeats at under half the normal
   * rate.
   */
  readonly tooSlow: Effect.Effect<ReadonlyArray<PeerId>>
  /** Nodes that have sent heartbeats at the normal rate for a while. A node can be neither `well` nor `tooSlow`. */
  readonly well: Effect.Effect<ReadonlyArray<PeerId>>
  /** This node's longest round trip. Null on a LAN, and while a peer is suspected or not yet measured. */
  readonly reach: Effect.Effect<Reach | null>
  /**
   * How much longer this node should wait before it plays alone, in milliseconds, because its own network seems to have
   * failed. It is 0 otherwise.
   */
  readonly cutOffMs: Effect.Effect<number>
  /** Emits the current state of each linked peer, then every change in order. */
  readonly changes: Stream.Stream<HealthChange>
  /** The same values as `changes`, delivered to an observer. */
  readonly watch: Watch<HealthChange>
  /** How many events this node is behind its host if it is stalled, otherwise null. */
  readonly behind: Effect.Effect<number | null>
  /** The number of events that this node holds, and that its host has last reported. Null without a host. */
  readonly heldCounts: () => { readonly own: number; readonly hosts: number } | null
  /** The live peers, and whether each can store moves, if it reports that. */
  readonly storers: () => ReadonlyMap<PeerId, boolean | undefined>
  /** While the node has long had no peers, an effect that waits for a second or for the next link. */
  readonly restWhileAlone: () => Effect.Effect<void> | null
  /** Sets the reign that this node's heartbeats report. */
  readonly tellReign: (reign: ReignRef | null) => Effect.Effect<void>
  /** Makes this node's heartbeats report that it is shutting down. */
  readonly tellLeaving: Effect.Effect<void>
  /**
   * Registers the function that counts the events in this node's logs. It must return 0 while there is no host, so that
   * peers do not expect any events.
   */
  readonly tellHeld: (held: () => number) => Effect.Effect<void>
  /**
   * Registers a function that returns true while the host holds back its events, so that the network is not blamed.
   */
  readonly excuseStall: (isExpected: () => boolean) => Effect.Effect<void>
}

export class FailureDetector extends Context.Tag("hostless/FailureDetector")<FailureDetector, Detector>() {}
