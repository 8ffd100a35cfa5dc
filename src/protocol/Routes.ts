/** How a node reaches its peers over the internet, and what it has learnt while trying. Part of its status. */
import { Schema } from "effect"
import { Count, PeerId } from "./Ids.ts"
import { optional } from "./Optional.ts"

/**
 * The routes to a peer, best first: a direct connection, through another player, through a TURN server, and through
 * `hostless meet`.
 */
export const Route = Schema.Literal("direct", "player", "turn", "meet")
export type Route = typeof Route.Type

/** A local address, the public address that a STUN server saw, or an address on a TURN server (RFC 8445). */
export const CandidateType = Schema.Literal("host", "srflx", "relay")
export type CandidateType = typeof CandidateType.Type

/** A node that is linked, or has been heard at the meeting recently. */
export const PeerRoute = Schema.Struct({
  peerId: PeerId,
  name: Schema.String,
  /** Null while no route works. */
  route: Schema.NullOr(Route),
  /** For the route `player`, the node that forwards. */
  via: Schema.NullOr(PeerId),
  /** The round trip on this route. Null if it is unknown, as on a LAN link; `PeerStatus` has one for every link. */
  rttMs: Schema.NullOr(Count),
  /** How long there has been no route. It is 0 while there is one. */
  waitedMs: Count,
  /** The types of candidate that this node has gathered for the peer. */
  local: Schema.Array(CandidateType),
  /** The types of candidate that the peer has sent. Null if it has not answered. */
  remote: Schema.NullOr(Schema.Array(CandidateType)),
  /** Why the last WebRTC connection to the peer failed. Null once one has opened. */
  failure: Schema.NullOr(Schema.String)
})
export type PeerRoute = typeof PeerRoute.Type

/** A room's quota of frames at `hostless meet`. */
export const FrameQuota = Schema.Struct({
  /** `off`: the server carries no frames. `used-up` may also be due to its limit per address or in total. */
  state: Schema.Literal("available", "used-up", "off"),
  usedBytes: Count,
  limitBytes: Count,
  /** The time until the quota is renewed. */
  renewsInMs: Count
})
export type FrameQuota = typeof FrameQuota.Type

export const RelayRoute = Schema.Struct({
  url: Schema.String,
  state: Schema.Literal("connecting", "connected", "failed"),
  detail: Schema.NullOr(Schema.String),
  /** Set if `detail` is a refusal: `rate-limited`, `full`, `blocked`, `clock` or `other`. It is `invalid` if the URL is. */
  refusal: optional(Schema.String),
  /** Set from a few seconds after an unanswered ping until the relay is heard again. */
  isSilent: optional(Schema.Boolean),
  /** Null unless the relay is `hostless meet`. Other relays are never sent frames. */
  frames: Schema.NullOr(FrameQuota)
})
export type RelayRoute = typeof RelayRoute.Type

/** A problem with a STUN or TURN server. */
export const IceError = Schema.Struct({
  url: Schema.String,
  /** A STUN error code such as 401, 701 if the server is unreachable, or 0 if the entry is invalid as written. */
  code: Schema.Int,
  detail: Schema.String
})
export type IceError = typeof IceError.Type

/** The TURN credentials that are fetched from a URL. A request that has `failed` is retried. */
export const TurnCredentials = Schema.Struct({
  state: Schema.Literal("fetching", "ready", "failed"),
  detail: Schema.NullOr(Schema.String)
})
export type TurnCredentials = typeof TurnCredentials.Type

export const RoutesStatus = Schema.Struct({
  relays: Schema.Array(RelayRoute),
  /** The URLs of the STUN and TURN servers in use, including fetched ones. */
  iceUrls: Schema.Array(Schema.String),
  /** The latest error of each server. */
  iceErrors: Schema.Array(IceError),
  /** Null unless credentials are fetched from a URL. */
  credentials: Schema.NullOr(TurnCredentials),
  isRelayOnly: Schema.Boolean,
  peers: Schema.Array(PeerRoute)
})
export type RoutesStatus = typeof RoutesStatus.Type
