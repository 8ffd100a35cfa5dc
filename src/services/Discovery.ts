/** Finds other nodes without configured addresses. */
import { Context, type Effect, Schema, type Scope, type Stream } from "effect"
import type { Announcement, OtherProtocol } from "../protocol/Discovery.ts"
import type { PeerId } from "../protocol/Ids.ts"
import { DetailedError } from "./node/DetailedError.ts"

/** The fields shared by all errors that report a failure to bind a socket. */
export const unbound = { reason: Schema.Literal("port", "address", "network") }

/** Discovery could not open its socket. `detail` names the port or interface and says what to do. */
export class DiscoveryError extends DetailedError<DiscoveryError>()("DiscoveryError", unbound) {}

/** A game that another cluster is playing on the same network. */
export interface OtherGame {
  readonly cluster: string
  readonly game: string
  readonly nodes: number
}

/** A network address and port on which a node listens. */
export interface Place {
  readonly address: string
  readonly port: number
}

/** The nodes that this one has noticed but cannot link with, because their protocol has another version. */
export interface OtherProtocols {
  /** Records a node. Returns the warning to log if it is new, and otherwise null. */
  readonly add: (node: OtherProtocol) => Effect.Effect<void> | null
  /** The nodes heard recently, by address. */
  readonly list: () => ReadonlyArray<OtherProtocol>
}

/** Your own discovery needs only the required members. The others describe what some built-in ones can do. */
export interface DiscoveryService {
  /**
   * Announces this node until the scope closes: immediately, then periodically, and directly to each new node. Sends
   * `bye` when the scope closes. `PeerLinks` calls this with its own address, so applications do not need to.
   */
  readonly announce: (place: Place) => Effect.Effect<void, DiscoveryError, Scope.Scope>
  /**
   * Every announcement, including `bye`, from other nodes of the same cluster and game. A late subscriber first
   * receives the latest announcement of each known node. A slow subscriber misses the oldest ones.
   */
  readonly announcements: Stream.Stream<Announcement>
  /** Announcements of this node's own id from addresses that it did not announce: possibly a copy of its data directory. */
  readonly namesakes?: Stream.Stream<Announcement> | undefined
  /**
   * Static addresses to dial without waiting for an announcement. Each is emitted immediately and then periodically.
   * The stream is empty if none are configured.
   */
  readonly places: Stream.Stream<Place>
  /**
   * The addresses that this node was given, with one entry for each place that a name resolves to, or null for none.
   */
  readonly listed?: () => ReadonlyArray<{ readonly given: string; readonly place: Place | null }>
  /** Asks all nodes to answer, without announcing this one. Tells the `stranded` that it cannot reach them. */
  readonly seek?: (stranded: ReadonlyArray<Place>) => void
  /** Set if the node links with only some of those that it hears, or does not always announce itself. */
  readonly dialling?: {
    readonly isWanted: (peerId: PeerId) => boolean
    readonly isAnnounced: () => boolean
    /** The last announcement of each node that should be dialled now. It does not show that the node is still there. */
    readonly requests: Stream.Stream<Announcement>
  }
  /** Set if this discovery hears nodes of other protocol versions. The links add those that they refuse. */
  readonly otherProtocols?: OtherProtocols
  /** Other clusters and games heard in the last 10 s, at most 64. */
  readonly otherGames: Effect.Effect<ReadonlyArray<OtherGame>>
  /** The number of datagrams that were not valid announcements. */
  readonly rejected: Effect.Effect<number>
}

export class Discovery extends Context.Tag("hostless/Discovery")<Discovery, DiscoveryService>() {}
