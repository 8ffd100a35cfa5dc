/**
 * The link handshake. The dialler sends `hello`, the other side answers `welcome` (or `refused`), and the dialler sends
 * `confirm`. Both then know that the link works in both directions, including for large packets. Some routes pass only
 * small packets (a VPN, a wrong MTU), and a link over one would carry heartbeats but no room state. So `hello` and
 * `welcome` are padded, like QUIC's first packets (RFC 9000, section 14.1).
 *
 * In a private cluster, and between processes with a database, these messages follow a Noise handshake and are encrypted.
 */
import { Schema } from "effect"
import { IpAddress, Port } from "./Discovery.ts"
import { Count, Name, PeerId } from "./Ids.ts"
import { optional } from "./Optional.ts"
import { RulesId } from "./RulesId.ts"
import { SlowRules } from "./SlowRules.ts"

/** 128 random bits in hex. */
export const Nonce = Schema.String.pipe(Schema.pattern(/^[0-9a-f]{32}$/))

/** A node's identity and game, which each side of a link sends to the other. */
export const Introduction = Schema.Struct({
  version: Schema.Int,
  cluster: Name,
  game: Name,
  gameVersion: Schema.Int,
  /** The oldest version whose matches this one continues. Set if the game has migrations. */
  migratesFrom: optional(Count),
  /** A hash of the game's schemas, which catches changes made without a new game version. */
  gameShape: Count,
  /** A hash of the rules' code. Only pages that `hostless build` has written have one. */
  fingerprint: optional(Schema.String.pipe(Schema.maxLength(64))),
  /** Set if the node links with nodes that have related rules. */
  rules: optional(RulesId),
  /** The highest version that the node's operator has taken back. */
  undoes: optional(Count),
  /** How the cluster elects its host. */
  election: Schema.Literal("bully", "raft"),
  quorum: Schema.Boolean,
  /** Set if the node admits only clients that have signed in. */
  accounts: optional(Schema.Literal(true)),
  /** Set if the node has a database, and so wants links only with nodes that use the same one. */
  hasDatabase: optional(Schema.Literal(true)),
  peerId: PeerId,
  /** Increases with each restart of a node that keeps its id. */
  incarnation: Count,
  /** Random for each start. It distinguishes two processes with the same id, whatever their addresses. */
  process: Nonce,
  /** Set by a tab. See `EngineRun`. */
  engineRun: optional(Count),
  name: Name,
  /** The node's own idea of its address. Directly linked peers use the connection's remote address instead. */
  address: IpAddress,
  /** The port on which the node receives heartbeat datagrams, if any. */
  beatPort: Schema.NullOr(Port),
  /** The port on which the node accepts thin clients, if any. */
  clientPort: Schema.NullOr(Port),
  /** The URL of the node's shared page, if any. It is trusted only for the address at which the node is seen. */
  page: Schema.NullOr(Schema.String.pipe(Schema.pattern(/^https?:\/\/[!-~]{1,248}$/))),
  /** Whether the node wants to host when it has the highest id. */
  preempts: Schema.Boolean,
  nonce: Nonce
})
export type Introduction = typeof Introduction.Type

/**
 * Why a link was refused.
 * - `version`: the protocol version differs.
 * - `cluster`, `game`: the cluster, or the game or its version differs.
 * - `settings`: a setting that must be the same on all nodes differs.
 * - `locked`, `removed`: a private cluster admits no new nodes, or has removed this one.
 * - `key`: the node's id belongs to another key, or its key is not in the other's database.
 * - `self`: the node dialled itself.
 * - `duplicate`: a node with this id is already linked.
 * - `full`: the cluster has reached its member limit.
 * - `direction`: both sides dialled, and the other connection takes precedence.
 * - `invalid`: the handshake was malformed.
 * - `twin`: another running process has the receiver's id, and the receiver must stop. `detail` names that process.
 * - `later`: the link was dropped a moment ago, or the key has yet to be looked up; retry later.
 */
export const RefusalReason = Schema.Literal(
  "version",
  "cluster",
  "game",
  "settings",
  "locked",
  "removed",
  "key",
  "self",
  "duplicate",
  "full",
  "direction",
  "invalid",
  "later",
  "twin"
)
export type RefusalReason = typeof RefusalReason.Type

/** Padding that fills one TCP segment on Ethernet. */
export const pad = " ".repeat(1_460)
const Pad = optional(Schema.String.pipe(Schema.maxLength(pad.length)))

export const Hello = Schema.TaggedStruct("hello", { me: Introduction, pad: Pad })
export const Welcome = Schema.TaggedStruct("welcome", {
  me: Introduction,
  nonce: Nonce,
  pad: Pad
})
export const Confirm = Schema.TaggedStruct("confirm", { nonce: Nonce })
/** Nodes of other protocol versions read this message, so its form and the reason `version` must never change. */
export const Refused = Schema.TaggedStruct("refused", {
  reason: RefusalReason,
  detail: Schema.String.pipe(Schema.maxLength(256))
})
/** Sent before a link is closed deliberately, so that the other side knows why. */
export const Goodbye = Schema.TaggedStruct("goodbye", { reason: Schema.String.pipe(Schema.maxLength(64)) })

/** A keepalive, sent periodically on an established link. A link that does not deliver it is considered dead. */
export const Here = Schema.TaggedStruct("here", { slow: optional(SlowRules) })

/** Asks whether a link's process still runs, when another process claims its id. The answer repeats the number. */
export const LinkPing = Schema.TaggedStruct("ping", { number: Count })
export const LinkPong = Schema.TaggedStruct("pong", { number: Count })

export const HandshakeMessage = Schema.Union(Hello, Welcome, Confirm, Refused, Goodbye, Here, LinkPing, LinkPong)
export type HandshakeMessage = typeof HandshakeMessage.Type
