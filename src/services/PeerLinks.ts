/** Links to the other nodes of the cluster. */
import { Context, Effect, type Stream } from "effect"
import type { Conversation, MessageOf } from "../protocol/Conversation.ts"
import type { Diagnosis } from "../protocol/Diagnosis.ts"
import type { OtherProtocol, Unanswered } from "../protocol/Discovery.ts"
import type { Introduction } from "../protocol/Handshake.ts"
import type { PeerId } from "../protocol/Ids.ts"
import type { RoutesStatus } from "../protocol/Routes.ts"
import type { RulesId } from "../protocol/RulesId.ts"
import type { SlowRules } from "../protocol/SlowRules.ts"
import type { Counters } from "../protocol/Status.ts"
import { type Place, unbound } from "./Discovery.ts"
import { DetailedError } from "./node/DetailedError.ts"
import type { Watch } from "./node/Watch.ts"

/** The node could not listen for links. `detail` names the port or address and says what to do. */
export class LinkError extends DetailedError<LinkError>()("LinkError", unbound) {}

/** A linked node, as it described itself in the handshake. */
export interface Peer extends
  Pick<
    Introduction,
    "peerId" | "incarnation" | "name" | "beatPort" | "clientPort" | "page" | "preempts"
  >
{
  /**
   * The peer's address, which is also where its page is. For a relayed link, this is the address that the relaying node
   * sees. Empty if there is none, as with a broker.
   */
  readonly address: string
  /** The nodes that relay the link, starting with the one nearest to this node. Empty for a direct link. */
  readonly via: ReadonlyArray<PeerId>
  /** In a private cluster: the public key that the peer proved in the handshake, as 64 hex digits. */
  readonly key?: string | undefined
  /** Without it, the peer has this node's version and schemas. */
  readonly rules?: RulesId | undefined
  /** See `Introduction`. */
  readonly undoes?: number | undefined
  /** See `Introduction`. */
  readonly engineRun?: number | undefined
}

/**
 * Decides which invited nodes may link, before they learn anything about this node. Returns the reason to refuse a
 * public key, which is sent to its owner, or null.
 */
export type Gate = (node: { readonly key: string }) => TurnedAway["reason"] | null

/** A peer's gate has refused this node. */
export interface TurnedAway {
  /** The peer's public key. */
  readonly key: string
  /** The reason that its gate returned. */
  readonly reason: "locked" | "removed"
}

/** Admission to a private cluster. */
export interface Admission {
  /** This node's public key, as 64 hex digits. */
  readonly key: string
  /** Replaces the gate, which at first admits every invited node, and closes the links that the new one refuses. */
  readonly guard: (gate: Gate) => Effect.Effect<void>
  /** Reports each time that a peer's gate refuses this node. */
  readonly watchTurnedAway: Watch<TurnedAway>
}

/**
 * Why a link went down. After `replaced` and `renewed`, an `up` follows immediately.
 * - `closed`, `reset`: the remote process or machine ended the connection, as happens when a process is killed.
 * - `left`: the peer said goodbye.
 * - `slow`: the peer did not read its messages fast enough.
 * - `invalid`: the peer kept sending invalid messages.
 * - `abandoned`: this node gave up on the link.
 * - `replaced`: a restarted instance of the same node connected.
 * - `renewed`: a new connection to the same process took over.
 */
export type DownReason = "closed" | "reset" | "left" | "slow" | "invalid" | "abandoned" | "replaced" | "renewed"

export type LinkChange =
  | { readonly _tag: "up"; readonly peer: Peer }
  | {
    readonly _tag: "down"
    readonly peerId: PeerId
    readonly reason: DownReason
    /** Set if the peer has closed the link, but is still running. */
    readonly isDropped?: true
  }

export type LinkCounters = Pick<Counters, "framesIn" | "framesOut" | "framesRejected">

export interface Links {
  /** The address on which this node accepts links. */
  readonly place: Place
  /** Whether messages must stay human-readable (`--wire json`) rather than bit-packed. */
  readonly isReadable: boolean
  /** Present in a private cluster only. */
  readonly admission?: Admission | undefined
  /** All peers whose link is up. Each peer has at most one link. */
  readonly peers: Effect.Effect<ReadonlyArray<Peer>>
  /** Emits `up` for each linked peer, then every change in order. */
  readonly changes: Stream.Stream<LinkChange>
  /** The same values as `changes`, delivered to an observer. */
  readonly watch: Watch<LinkChange>
  /**
   * Queues a message for a peer. Delivery is reliable and ordered until the link goes down, except for hints, which may
   * be lost or overtake other messages. Returns false if there is no link, or if the message's class allowed it to be
   * dropped.
   */
  readonly send: <C extends Conversation>(to: PeerId, conversation: C, message: MessageOf<C>) => Effect.Effect<boolean>
  /** `send` for plain callbacks. */
  readonly sendNow: <C extends Conversation>(to: PeerId, conversation: C, message: MessageOf<C>) => boolean
  /** Notifies all peers without waiting for the event loop, which the rules are blocking. */
  readonly reportSlow: (notice: SlowRules) => void
  /** Sets the listener for the notices of peers. */
  readonly onSlow: (listener: (from: PeerId, notice: SlowRules) => void) => void
  /** The bytes in the outbox of the peer's link. */
  readonly backlogBytes: (peer: PeerId) => number
  /** Sends one message to several peers, encoding it once. Peers without a link are skipped. */
  readonly broadcast: <C extends Conversation>(
    to: Iterable<PeerId>,
    conversation: C,
    message: MessageOf<C>
  ) => Effect.Effect<void>
  /**
   * Opens a relayed link to a peer through the chain of directly linked nodes in `via`. Completes when the attempt
   * fails or the link is up, replacing any earlier link. Interrupting cancels the attempt. The link goes down when one
   * of its hops does, or when a link with fewer hops comes up.
   */
  readonly reach: (peer: PeerId, via: ReadonlyArray<PeerId>) => Effect.Effect<void>
  /**
   * Redials the peer if this node dialled the link or the link is relayed. The new connection replaces the old one once
   * it is established. Use it after an outage: the old connection, or a dial in progress, only resumes at its next
   * retransmission, and backoff can delay that for as long as the outage lasted (RFC 6298).
   */
  readonly renew: (peer: PeerId) => Effect.Effect<void>
  /**
   * The bytes received over the peer's link, excluding hints that were sent separately. It is 0 if there is no link.
   * It reveals a link that stalls while heartbeats still arrive.
   */
  readonly received: (peer: PeerId) => number
  /**
   * How long an answer may take on the peer's link, in milliseconds, judging by its handshake. It is 0 for a fast link.
   * The failure detector uses it until it has measured a round trip.
   */
  readonly allowanceMs: (peer: PeerId) => number
  /** Closes the peer's link. The peer may redial after a delay. */
  readonly disconnect: (peer: PeerId, reason: DownReason) => Effect.Effect<void>
  /**
   * Counts a message that its handler rejected. A peer that keeps sending such messages is disconnected as `invalid`.
   */
  readonly reject: (peer: PeerId, detail: string) => Effect.Effect<void>
  /**
   * Nodes that announce themselves but for several seconds have neither answered a dial nor dialled this node.
   */
  readonly unanswered: Effect.Effect<ReadonlyArray<Unanswered>>
  /**
   * The addresses that this node was given, one entry for each that a name resolves to. `address` is null until the name
   * resolves, and `peerId` until a node has answered there. That node may be this one.
   */
  readonly listed: () => ReadonlyArray<
    { readonly given: string; readonly address: string | null; readonly peerId: PeerId | null }
  >
  /**
   * The route to each peer, the state of the servers that routes depend on, and why connections fail. Null
   * without WebRTC.
   */
  readonly routes: Effect.Effect<RoutesStatus & { readonly diagnoses?: ReadonlyArray<Diagnosis> } | null>
  /** The nodes heard recently that cannot link with this one, because their protocol has another version. */
  readonly otherProtocols: () => ReadonlyArray<OtherProtocol>
  readonly counters: Effect.Effect<LinkCounters>
}

/** What a transport that is written from scratch must implement. `PeerLinks.make` adds the rest. */
export type BasicLinks =
  & Pick<
    Links,
    | "broadcast"
    | "changes"
    | "counters"
    | "disconnect"
    | "peers"
    | "place"
    | "reach"
    | "reject"
    | "renew"
    | "send"
    | "watch"
  >
  & Partial<Links>

export class PeerLinks extends Context.Tag("hostless/PeerLinks")<PeerLinks, Links>() {
  /** Completes a transport's service. `send` must not wait. */
  static make(basic: BasicLinks): Links {
    return {
      isReadable: false,
      sendNow: (to, conversation, message) => Effect.runSync(basic.send(to, conversation, message)),
      reportSlow: () => {},
      onSlow: () => {},
      backlogBytes: () => 0,
      received: () => 0,
      allowanceMs: () => 0,
      unanswered: Effect.succeed([]),
      listed: () => [],
      routes: Effect.succeed(null),
      otherProtocols: () => [],
      ...basic
    }
  }
}

/** The peers that relay a link, starting next to this node. Empty for a direct link. */
export const carriersOf = ({ via }: Pick<Peer, "via">): ReadonlyArray<PeerId> => via
