/** All of a tab's links, whatever its role and its peers' roles, and the messages that only tabs exchange. */
import { Context, type Effect, type Schema, type Scope } from "effect"
import type { PeerId } from "../../protocol/Ids.ts"
import type { Watch } from "../../services/node/Watch.ts"
import type { DownReason, Peer } from "../../services/PeerLinks.ts"

export interface TabPeer extends Peer {
  /** A replica's engine is running. A peer that does not know light clients is always a replica. */
  readonly role: "replica" | "light"
  /** False for a Node process. */
  readonly knowsLight: boolean
}

/** `role`: a linked peer has started or stopped its engine. */
export type TabLinkChange =
  | { readonly _tag: "up" | "role"; readonly peer: TabPeer }
  | { readonly _tag: "down"; readonly peerId: PeerId; readonly reason: DownReason }

/** Reliable and ordered until the link goes down, also in relation to other channels and to changes of role. */
export interface Channel<A> {
  /** Returns false if the peer has no link or does not know light clients, or if the message exceeds a frame. */
  readonly send: (to: PeerId, message: A) => boolean
  /** Like `send`, but encodes the message once. */
  readonly broadcast: (to: Iterable<PeerId>, message: A) => void
}

export class TabLinks extends Context.Tag("hostless/tab/TabLinks")<TabLinks, {
  readonly peers: () => ReadonlyArray<TabPeer>
  readonly peer: (peerId: PeerId) => TabPeer | undefined
  /** Reports `up` for each linked peer, and then every change. An `inline` observer sees them in order with messages. */
  readonly watch: Watch<TabLinkChange>
  /**
   * Opens a channel until the scope closes. Its name has at most 16 characters. `receive` is called as each valid message
   * arrives. An invalid message counts against its link, and one for a channel that is not open is dropped.
   */
  readonly channel: <A, I>(
    name: string,
    schema: Schema.Schema<A, I>,
    receive: (from: PeerId, message: A) => void
  ) => Effect.Effect<Channel<A>, never, Scope.Scope>
  /** The bytes that wait for the peer's connection to take them. At 8 MiB the link is closed as slow. */
  readonly backlogBytes: (peerId: PeerId) => number
}>() {}
