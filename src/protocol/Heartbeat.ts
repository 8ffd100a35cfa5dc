/**
 * The heartbeat that linked nodes exchange many times a second, as a datagram if possible and otherwise on the link. It
 * feeds the failure detector, measures round trips and reports which host each node follows. It may be lost.
 */
import { Schema } from "effect"
import { Count, Name, PeerId } from "./Ids.ts"
import { optional } from "./Optional.ts"
import { ReignRef } from "./Reign.ts"

/** The maximum size of a heartbeat datagram, in bytes. */
export const heartbeatBytesMax = 512

/** The state of a node's browser tab. `suspending`: it is frozen, or hidden on a device that is about to freeze it. */
export const TabState = Schema.Literal("visible", "hidden", "suspending")
export type TabState = typeof TabState.Type

/** How well a node is placed to host. */
export const Reach = Schema.Struct({ peers: Count, worstMs: Count })
export type Reach = typeof Reach.Type

export const Heartbeat = Schema.Struct({
  hostless: Schema.Int,
  cluster: Name,
  from: PeerId,
  /** The recipient, so that a stray datagram (after a port is reused) is not mistaken for a heartbeat. */
  to: PeerId,
  /**
   * This process's heartbeat counter, starting at 1. It skips the numbers of heartbeats that went only to other peers.
   */
  number: Count,
  /** The number of the latest heartbeat received from the recipient, or 0 if none. `echoAgeMs` is its age. */
  echo: Count,
  echoAgeMs: Schema.Number.pipe(Schema.between(0, 3_600_000)),
  /** Like `echo`, but only counts heartbeats that arrived as datagrams. It shows whether datagrams get through. */
  passed: Count,
  /** The reign that the sender has accepted. */
  reign: Schema.NullOr(ReignRef),
  /** The total number of events in the sender's logs, across all rooms. */
  held: optional(Count),
  /** Set if the sender is stalled: how many events it is behind its host. */
  behind: optional(Count),
  /** The sender is shutting down, so peers should stop depending on it while it is still running. */
  leaving: optional(Schema.Literal(true)),
  /**
   * The sender has a good connection to its host and needs only occasional heartbeats from the recipient, another
   * follower.
   */
  rests: optional(Schema.Literal(true)),
  /** The sender receives a steady stream from the recipient, which it counts as heartbeats. */
  flows: optional(Schema.Literal(true)),
  /** The sender's paths to all its live peers have recently been congested, so it would be a poor host. */
  congested: optional(Schema.Literal(true)),
  /** Set if the sender is a runner, gateway or tab without work. `patient`: its peers may slow down. */
  idle: optional(Schema.Literal("idle", "patient")),
  /** Set by a node that never plays unsaved: whether it can store moves now. */
  stores: optional(Schema.Boolean),
  /** Set if the sender runs in a browser tab. */
  tab: optional(TabState),
  /** The absent nodes that a returning tab is waiting for, because they may have played on without it. */
  awaits: optional(Schema.Array(PeerId).pipe(Schema.maxItems(4))),
  /** Set beyond a LAN if the sender hears all its peers: how many they are, and the longest round trip to one. */
  reach: optional(Reach),
  /** How often the two tabs have restarted their engines, so that a late heartbeat is not taken for a new engine's. */
  restarts: optional(Count)
})
export type Heartbeat = typeof Heartbeat.Type
