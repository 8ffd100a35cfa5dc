/**
 * Elects the host. A reign is one host's period in charge, identified by its epoch. A node accepts at most one host per
 * epoch and never returns to an older reign.
 */
import { Context, type Effect, type Stream } from "effect"
import type { Standing } from "../core/election/group/Electing.ts"
import type { HandOver, Weight } from "../protocol/Bully.ts"
import type { Cut } from "../protocol/Event.ts"
import type { PeerId } from "../protocol/Ids.ts"
import type { ReignRef } from "../protocol/Reign.ts"
import type { ElectionStatus } from "../protocol/Status.ts"
import type { Servers } from "./consensus/Servers.ts"
import type { Watch } from "./node/Watch.ts"

export type { Cut }

/**
 * This node's role in the cluster.
 * - `host`: it is the host.
 * - `peer`: it follows a host.
 * - `electing`: it knows of no host, must check with its peers after a stall, or is waiting for its successor after a
 *   handover.
 */
export type Role = Standing["role"]

export type { Standing } from "../core/election/group/Electing.ts"

/** A request for the game server to hand over to a peer once that peer has caught up. */
export interface HandOverRequest {
  readonly to: PeerId
}

export interface ElectionService {
  readonly standing: Effect.Effect<Standing>
  /** A synchronous `standing`, for callers that must read it and act on it in one step. */
  readonly now: () => Standing
  /** Whether this node still takes its host's events while it is `electing`, because no other host is in sight. */
  readonly awaitsHost: () => boolean
  /** Whether the standing already reflects the stall that ended at this time (see `Stalls.lastEnd`). */
  readonly hasNoticed: (stallEndMs: number) => boolean
  /** Emits the current standing, then every change in order. */
  readonly changes: Stream.Stream<Standing>
  /** The same values as `changes`, delivered to an observer. */
  readonly watch: Watch<Standing>
  /** Emits when a node with a higher id has been up long enough to take over. Repeats until the handover happens. */
  readonly handOverRequests: Stream.Stream<HandOverRequest>
  /**
   * On the host, names a successor that has all events up to `cuts`. Returns true once this node has stopped hosting;
   * if the successor does not take over in time, this node claims a newer reign. Returns false, and changes nothing, if
   * the peer is gone.
   */
  readonly handOver: (to: PeerId, cuts: ReadonlyArray<Cut>) => Effect.Effect<boolean>
  /**
   * Handover offers from the host to this node. Accept one with `takeOver` after applying all events up to its cuts.
   */
  readonly offers: Stream.Stream<Pick<typeof HandOver.Type, "reign" | "cuts">>
  readonly takeOver: (over: ReignRef) => Effect.Effect<void>
  /** Lets a node that plays with tabs claim a reign at once, or give one up. Only the bully election has it. @internal */
  readonly paired?: {
    readonly claim: (formerPartner: PeerId | null) => Effect.Effect<void>
    readonly resign: Effect.Effect<void>
  }
  /**
   * Registers the function that computes this reign's weight, which decides the winner when a partition heals. A stored
   * match that has just been resumed sets `outranksUpTo`, and then wins over any match with at most that many events.
   * Rooms that are not in a Raft log set `heldEpoch`, which returns the epoch that ordered their newest event.
   */
  readonly weigh: (
    weigh: () => Pick<Weight, "seated" | "seq"> & { readonly outranksUpTo?: number; readonly heldEpoch?: () => number }
  ) => Effect.Effect<void>
  /**
   * Registers a function that returns the nodes, including this one, that hold every event clients may have seen before
   * this node's given reign began. It returns an empty set while that is unknown.
   */
  readonly holders: (holders: (reign: ReignRef) => ReadonlySet<PeerId>) => Effect.Effect<void>
  /** Whether this node counts towards a required majority, so that stopping it could cost the others their quorum. */
  readonly isMember: Effect.Effect<boolean>
  /**
   * Forces recovery after an operator has decided that the missing members are gone for good. The waiting nodes
   * continue from the newest of their logs. Members that return later join them and lose whatever they played
   * meanwhile. Returns false if no member is being waited for.
   */
  readonly recover: Effect.Effect<boolean>
  /** Set if a Raft group elects the host. */
  readonly servers?: Servers | undefined
  /** Describes the election for the status report. */
  readonly status: Effect.Effect<ElectionStatus>
}

export class Election extends Context.Tag("hostless/Election")<Election, ElectionService>() {}
