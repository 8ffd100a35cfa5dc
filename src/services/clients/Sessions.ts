/** Serves this node's clients: validates and handles their messages and sends them views. */
import { Context, type Effect } from "effect"
import type { Source } from "../../core/network/admission/Source.ts"
import type { Invitation } from "../../protocol/Invitation.ts"
import type { FullCause } from "../../protocol/Session.ts"
import type { BotOwner, TabBots } from "../tab/TabBots.ts"

/** Why a node closes a client's connection. */
export type SessionEnd = "leaving" | "invalid" | "slow" | "silent" | "busy"

/** The transport's side of a client connection. */
export interface SessionSocket {
  /**
   * Whether the client is a page on this machine that has a key. Only such pages receive the `NearbyPages`.
   * @default false
   */
  readonly isNearby?: boolean
  /** Whether the client has only the players' key. It is then never told that it moderates a room. */
  readonly isGuest?: boolean
  /** Whether the client is the page of another tab. */
  readonly isTunnelled?: boolean
  /** The bots of the client's tab, which `runBots` has returned. */
  readonly bots?: () => TabBots | undefined
  /**
   * Set if the transport paces its messages itself. Otherwise they may arrive as `Pieces`, which the client must report as read.
   * @default false
   */
  readonly hasFlowControl?: boolean
  readonly isOpen: () => boolean
  /** Whether the client has sent something that this node has been too busy to read. */
  readonly hasUnread?: () => boolean
  /** Whether other connections are waiting for the transport to accept them. */
  readonly hasBacklog?: () => boolean
  /** Bytes queued but not yet transmitted. */
  readonly bufferedBytes: () => number
  /** Sends one message, reliably and in order. */
  readonly send: (body: Uint8Array) => void
  /** Sends two messages like `send`, in one write. */
  readonly sendBoth?: (first: Uint8Array, second: Uint8Array) => void
  /**
   * Sends a room's latest view, superseding any undelivered older one. Null if the transport is always reliable and
   * ordered, in which case each view can be a delta against the previous one.
   */
  readonly sendNewest: ((body: Uint8Array) => void) | null
  /**
   * For a client in this process, which need not decode a copy of the game's view. It is called before each view is sent, and that
   * view has `number` in the place of the game's own.
   */
  readonly shareView?: (room: string, number: number, view: unknown) => void
  /** Sends a keepalive probe. The transport reports the answer by calling `heard`. */
  readonly ask: () => void
  /** Closes the connection. Messages already sent may still arrive. */
  readonly end: (why: SessionEnd) => void
}

/** The callbacks through which a transport reports on one client. */
export interface AttachedSession {
  /** A message arrived. Pass null for data that cannot be a message. */
  readonly receive: (body: Uint8Array | null) => void
  /** The client showed a sign of life other than a message. */
  readonly heard: () => void
  /** Queued bytes were transmitted. */
  readonly drained: () => void
  /** The client violated the transport's protocol. This is only counted. */
  readonly broke: () => void
  /** Call before `gone` if the client continues at another node. See `HeldSeat.moveOn`. */
  readonly moving: (withinMs: number) => void
  /** The connection closed. */
  readonly gone: () => void
}

export interface SessionsService {
  /** Set in a private cluster, where a transport must attach only clients that have the player key. */
  readonly invitation?: Invitation | undefined
  /** Whether the node has reached its client limit, either for this source or in total, or is short of memory. */
  isFull(source?: Source): boolean
  /** Why the node `isFull`, or null if it is not. */
  whyFull(source: Source): FullCause | null
  /** Whether a client may be attached although the node `isFull`. It gets `busy` unless it proves that it has a seat. */
  hasMargin(source: Source): boolean
  /**
   * Starts serving a client. Do not call it while `isFull(source)`, unless `hasMargin(source)`. Omitting `source` is deprecated: the client
   * then counts as having an address of its own.
   */
  attach(socket: SessionSocket, source?: Source): AttachedSession
  readonly runBots: (owner: BotOwner) => TabBots
  /** The number of connected clients. */
  readonly count: Effect.Effect<number>
}

export class Sessions extends Context.Tag("hostless/Sessions")<Sessions, SessionsService>() {}
