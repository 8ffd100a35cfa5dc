/** What a node has found out about its own network. Nodes that cannot connect exchange it, so it holds no address. */
import { Schema } from "effect"
import { optional } from "./Optional.ts"

export const NetworkReport = Schema.Struct({
  /** Whether any STUN server answered over UDP. `unnamed` if there was none to ask. */
  stun: Schema.Literal("answered", "silent", "unnamed"),
  /**
   * A `strict` (symmetric) NAT uses another public port for each destination, and a `cone` NAT keeps one. Telling them
   * apart takes answers from two servers.
   */
  nat: Schema.Literal("none", "cone", "strict", "unknown"),
  /** The best result among the TURN servers. */
  turn: Schema.Literal("allocated", "refused", "unreachable", "unnamed"),
  hasCredentialsFailed: Schema.Boolean,
  isRelayOnly: Schema.Boolean,
  /** Set in a browser that has no WebRTC. */
  lacksWebRtc: optional(Schema.Literal(true)),
  /** Set while the device cannot keep up, so that its timeouts say nothing about the network. */
  isOverloaded: optional(Schema.Literal(true))
})
export type NetworkReport = typeof NetworkReport.Type
