/**
 * Relayed links, for nodes that cannot reach each other directly. Each node reports to its neighbours (its directly
 * linked peers) which nodes it can reach, and a relayed link's frames are forwarded from neighbour to neighbour.
 */
import { Schema } from "effect"
import { IpAddress } from "./Discovery.ts"
import { bodyBytesMax } from "./Frame.ts"
import { Count, PeerId } from "./Ids.ts"
import { optional } from "./Optional.ts"
import { bytesUpTo } from "./PlainData.ts"
import { membersMax } from "./Reign.ts"

/** The maximum number of nodes that relay one link. */
export const carriersMax = 6

const ends = {
  /** The full route: the sender, the relaying nodes in order, and the recipient. */
  way: Schema.Array(PeerId).pipe(
    Schema.minItems(3),
    Schema.maxItems(carriersMax + 2),
    Schema.filter((way) => new Set(way).size === way.length, { message: () => "a route must not repeat a node" })
  ),
  /** Whether the sender dialled this connection. */
  dialled: Schema.Boolean,
  /** Numbers the dialler's relayed connections in increasing order. */
  channel: Count
}

export const RelayMessage = Schema.Union(
  /** One frame, without its length. Relaying nodes do not inspect it; the recipient validates it. */
  Schema.TaggedStruct("carry", {
    ...ends,
    frame: bytesUpTo(bodyBytesMax),
    /**
     * The sender's address as seen by the relaying node. Set only by that node, and only if it is the only one on the
     * route.
     */
    seen: optional(IpAddress)
  }),
  /** The connection has ended: the sender closed it, or the route is broken. */
  Schema.TaggedStruct("closed", { ...ends, detail: Schema.String.pipe(Schema.maxLength(128)) })
)
export type RelayMessage = typeof RelayMessage.Type

/**
 * The peers that the sender can reach, each with the nodes that relay its link, nearest first. Sent to all neighbours
 * on change.
 */
export const RoutesMessage = Schema.Struct({
  heard: Schema.Array(Schema.Struct({
    peerId: PeerId,
    via: Schema.Array(PeerId).pipe(Schema.maxItems(carriersMax))
  })).pipe(Schema.maxItems(membersMax))
})
export type RoutesMessage = typeof RoutesMessage.Type
