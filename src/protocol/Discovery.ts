/** The LAN discovery messages. Each is one JSON datagram, so it can be read with tcpdump or from any language. */
import { Schema } from "effect"
import { Name, PeerId } from "./Ids.ts"
import { optional } from "./Optional.ts"
import { Port, protocolVersion } from "./Reachability.ts"
import { RulesId } from "./RulesId.ts"

export { Port, protocolVersion, Unanswered } from "./Reachability.ts"

/** The maximum size of an announcement, in bytes. Larger datagrams are not parsed. */
export const announcementBytesMax = 1200

/** A dotted IPv4 address. */
export const Address = Schema.String.pipe(
  Schema.pattern(/^(?:(?:25[0-5]|2[0-4]\d|1?\d?\d)\.){3}(?:25[0-5]|2[0-4]\d|1?\d?\d)$/)
)

/** An IPv4 or IPv6 address, as reported by a socket. */
export const IpAddress = Schema.String.pipe(Schema.pattern(/^[\da-fA-F.:]{2,45}$/))

/** A challenge that only a real node at the target address can echo: 16 bytes in hex. */
const Cookie = Schema.String.pipe(Schema.pattern(/^[0-9a-f]{32}$/))

/**
 * A node's announcement. It is broadcast at start-up and then periodically (`announce`), sent directly to a node that
 * announces itself (`answer`), and sent once on a clean shutdown (`bye`).
 */
export const Announcement = Schema.Struct({
  // Only this version is decoded. The type is wider, so that a custom discovery layer compiles with every release.
  hostless: Schema.Literal<[number]>(protocolVersion),
  kind: Schema.Literal("announce", "answer", "bye"),
  cluster: Name,
  game: Name,
  peerId: PeerId,
  name: Name,
  /** The address and port on which the node accepts links. */
  address: Address,
  port: Port,
  /** The port on which the node accepts thin clients, if any. */
  clientPort: Schema.NullOr(Port),
  /** Set by a tab: the rules for which it serves light clients. */
  serves: optional(RulesId),
  /** The sender is a light client that has failed to link with the receiver. It is never dialled. */
  light: optional(Schema.Literal(true)),
  /** The echoed cookie, in an `answer` to `Prove`. */
  proof: optional(Cookie)
})
export type Announcement = typeof Announcement.Type

/** A node that speaks another protocol version, so that no link with it is possible. */
export const OtherProtocol = Schema.Struct({
  address: Schema.String,
  /** Null if it has only refused a link, without announcing itself. */
  name: Schema.NullOr(Name),
  protocol: Schema.Int
})
export type OtherProtocol = typeof OtherProtocol.Type

/**
 * A thin client's search for the cluster's servers. Each node that accepts thin clients replies directly with its
 * announcement. A node never sends a reply that is longer than the request, so the request is padded.
 */
export const Seek = Schema.Struct({
  hostless: Schema.Literal(protocolVersion),
  kind: Schema.Literal("seek"),
  cluster: Name,
  pad: Schema.String
})
export type Seek = typeof Seek.Type

/**
 * Verifies an announcer's address when many announcements arrive, since a datagram's source can be forged. A node
 * replies with its announcement and the cookie.
 */
export const Prove = Schema.Struct({
  hostless: Schema.Literal(protocolVersion),
  kind: Schema.Literal("prove"),
  cookie: Cookie
})
export type Prove = typeof Prove.Type
