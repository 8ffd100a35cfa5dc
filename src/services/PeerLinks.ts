/** Links to the other nodes of the cluster. */
import { Context, type Effect, type Stream } from "effect"
import type { Conversation, MessageOf } from "../protocol/Conversation.ts"
import type { Unanswered } from "../protocol/Discovery.ts"
import type { Introduction } from "../protocol/Handshake.ts"
import type { PeerId } from "../protocol/Ids.ts"
import type { Counters } from "../protocol/Status.ts"
import { type Place, unbound } from "./Discovery.ts"
import { Told } from "./Told.ts"
import type { Watch } from "./Watch.ts"

/** Links cannot be had at all. `detail` says which port or address, and what to do. */
export class LinkError extends Told<LinkError>()("LinkError", unbound) {}

/** The other side of a link, as it introduced itself. */
export interface Peer extends
  Pick<
    Introduction,
    "peerId" | "incarnation" | "name" | "beatPort" | "clientPort" | "page" | "preempts"
  >
{
  /**
   * Where its link leads to; of one that another peer carries, where that one sees it; empty where nobody does, as through a
   * broker. Its page is there, too.
   */
  readonly address: string
  /** The peers that carry the link, from this node on, where the two cannot reach each other; empty: nobody. */
  readonly via: ReadonlyArray<PeerId>
}

/**
 * Why a link went down: `closed` and `reset` mean that the other process or machine said so (a killed process too);
 * `left` that it said goodbye; `slow` that it did not take what it was sent; `invalid` that it kept sending what no
 * schema takes; `abandoned` that it was given up here; `replaced` that another start of the same node
 * is linked instead; `renewed` that another connection to the same process is. After these two `up` follows at once.
 */
export type DownReason = "closed" | "reset" | "left" | "slow" | "invalid" | "abandoned" | "replaced" | "renewed"

export type LinkChange =
  | { readonly _tag: "up"; readonly peer: Peer }
  | { readonly _tag: "down"; readonly peerId: PeerId; readonly reason: DownReason }

export type LinkCounters = Pick<Counters, "framesIn" | "framesOut" | "framesRejected">

export interface Links {
  /** Where this node takes links. */
  readonly place: Place
  /** People read along (`--wire json`): nothing is to be packed into bits. */
  readonly isReadable?: boolean
  /** All peers whose link is up, at most one link each. */
  readonly peers: Effect.Effect<ReadonlyArray<Peer>>
  /** Starts with `up` for each peer that is up, then tells changes, in order, none missing. */
  readonly changes: Stream.Stream<LinkChange>
  /** The same. */
  readonly watch: Watch<LinkChange>
  /**
   * Hands a message to the peer's outbox: reliable and in order per peer until the link goes down, hints apart, which may
   * be lost and overtake others. False when there is no link, or the message was dropped as its class allows.
   */
  readonly send: <C extends Conversation>(to: PeerId, conversation: C, message: MessageOf<C>) => Effect.Effect<boolean>
  /** The same message to several peers, encoded once. Peers without a link are passed over. */
  readonly broadcast: <C extends Conversation>(
    to: Iterable<PeerId>,
    conversation: C,
    message: MessageOf<C>
  ) => Effect.Effect<void>
  /**
   * Links a peer by way of others: this node is linked directly with the first of them, each with the next, and the last
   * with the peer. Done when that link is up, in place of any other there was before, or when nothing has come of it;
   * interrupted, it is given up. The link goes down with any that carries it, and when one with fewer carriers comes up.
   */
  readonly reach: (peer: PeerId, via: ReadonlyArray<PeerId>) => Effect.Effect<void>
  /**
   * Dials the peer anew if this node dialled its link, or others carry that; the new connection takes the old one's place when
   * it stands. For who has been out of reach: the old one goes on, and a dial under way comes through, only when the next
   * retransmission is due, which after a cut is up to as long again (RFC 6298).
   */
  readonly renew: (peer: PeerId) => Effect.Effect<void>
  /** How many bytes have come by the peer's link, hints apart that came by themselves; 0 where there is none. Synchronous. */
  readonly received: (peer: PeerId) => number
  /** Closes the peer's link; it may dial again after a while. */
  readonly disconnect: (peer: PeerId, reason: DownReason) => Effect.Effect<void>
  /** Counts a message whose content its conversation's owner refused; a peer that goes on is disconnected as `invalid`. */
  readonly reject: (peer: PeerId, detail: string) => Effect.Effect<void>
  /** Nodes that are announced, but have answered no dial for some seconds, nor dialled themselves. */
  readonly unanswered: Effect.Effect<ReadonlyArray<Unanswered>>
  readonly counters: Effect.Effect<LinkCounters>
}

export class PeerLinks extends Context.Tag("hostless/PeerLinks")<PeerLinks, Links>() {}
