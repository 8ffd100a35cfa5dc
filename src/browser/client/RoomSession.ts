/** The public types of `openSession`, for front ends that need more than a `Room`. */
import type { NodeLink } from "../../core/client/session/NodeLink.ts"
import type { Download } from "../../core/client/session/PieceReader.ts"
import type { Viewed } from "../../core/client/session/ViewCodec.ts"
import type { Profile, RoomId, SeatToken } from "../../protocol/Ids.ts"
import type { TokenChain } from "../../protocol/SeatTokens.ts"
import type { Cluster, HostChanged, Welcome } from "../../protocol/Session.ts"
import type { RoomView } from "../../protocol/View.ts"
import type { QueuePlace } from "./Connection.ts"
import type { Motion } from "./Play.ts"
import type { Room, RoomState } from "./Room.ts"
import type { SavedMatch } from "./saved/listSavedMatches.ts"
import type { StorageLike } from "./TabStore.ts"
import type { NodeRequest } from "./Transport.ts"

/** Everything needed to continue a seat in another tab or page. Keep it as secret as a password. */
export interface SavedSeat {
  readonly room: RoomId
  readonly profile: Profile
  readonly token: SeatToken
  readonly tokens?: TokenChain
  /**
   * For `resume` on another origin: the last `details.view`. `onRollback` fires if the room there lacks that play.
   * @internal
   */
  readonly seen?: Pick<RoomView, "clock" | "lineage" | "seq"> | undefined
}

/** What the node has reported, in the types of `hostless/protocol`. A message keeps its identity until the next arrives. */
export interface SessionDetails {
  /** The state of the connection to the node. */
  readonly link: NodeLink
  readonly node: typeof Welcome.Type | null
  readonly cluster: Cluster | null
  /** The page of the node that is being used or tried, with its key. @internal */
  readonly page?: string | null
  readonly lastChange: HostChanged | null
  /** Whether play has been undone, and `onRollback` is about to report it. @internal */
  readonly isRollbackOwed?: boolean
  /** The requested room, and its latest view. */
  readonly room: RoomId | null
  readonly view: RoomView | null
  readonly epoch: number | null
  /** The seat that the node has granted. */
  readonly seat: number | null
  /** Whether the client spectates until a seat is free. */
  readonly awaitsSeat: boolean
  /** How long the game has appeared to be stalled, in milliseconds. */
  readonly silentMs: number
  /** Set while a large view is taking long to arrive, including the first. */
  readonly download?: Download | undefined
  /** Set while the client waits in its node's queue. */
  readonly queue?: QueuePlace | undefined
  /** The last acknowledged input's number and hash, and how many inputs are pending or were disputed. */
  readonly inputs: {
    readonly acknowledged: readonly [number, number]
    readonly waiting: number
    readonly disputed: number
  } | null
  /** `mispredicted` is the sum of all corrections, in the units of `track`. */
  readonly counters: Readonly<Record<"views" | "resyncs" | "dropped" | "regressions" | "mispredicted", number>>
}

/** A client that may have no room yet, and need not know the game in advance. */
export interface RoomSession
  extends Omit<Room, keyof RoomState | "game" | "frame" | "moves" | "onEvent" | "onFrame" | "onView">
{
  /** Null until the first view has arrived. */
  readonly room: Room | null
  readonly details: SessionDetails
  /** Calls the listener after every message from the node, and every change of the connection. */
  onUpdate(listener: () => void): () => void
  /** Makes the move of this name, as `room.moves` does for a client that has the rules. */
  move(name: string, arg?: unknown): Promise<void>
  /** Enables binary views, prediction and the checks of inputs. `game` may be just the parts that they need. */
  use<View>(played: Motion<View> & { readonly game: Viewed }): void
  /** Reads views by the game's complete rules, while `use` still decides how they are drawn. */
  useRules(rules: Viewed): void
  /** Sends an authenticated request to the node's HTTP interface, or to its equivalent in a tab. */
  request(path: string, init?: NodeRequest): Promise<Response>

  /** The room in the link that opened this page, or null. */
  readonly invitedRoom: string | null
  /** The room in which this browser played last, if it still exists. */
  readonly recentRoom: string | null
  /** The seat that this client has or wants. At first it is the one from before a reload. */
  readonly savedSeat: SavedSeat | null
  /** The seats in this room that closed tabs of this browser have left behind. */
  readonly vacantSeats: ReadonlyArray<SavedSeat>
  /**
   * What `listSavedMatches` gives for the node's game, with the seat to `resume`. Empty if the node runs in this tab.
   * @internal
   */
  savedMatches?(): Promise<ReadonlyArray<SavedMatch & { readonly seat: SavedSeat }>>
  /** Like `join`, for a seat that exists. */
  resume(seat: SavedSeat): Promise<void>

  /** Set if the node runs in this tab. */
  readonly tab: {
    readonly link: string
    /** It belongs to the tab's match, and outlasts the tab. */
    readonly storage: StorageLike
    /** The name that the player has given so far, or null. */
    readonly name: string | null
    /** Shows the invitation. */
    readonly invite: () => void
    /** The name of the player at the node with this name, or null. */
    readonly playerAt: (node: string) => string | null
    /** Whether this is the id of the tab itself. The node that serves the tab may be another's. @internal */
    readonly isOwn?: (peerId: string) => boolean
    /** The seats of the player at the tab with this id. A seat's `node` only names the tab that serves it. @internal */
    readonly seatsAt?: (peerId: string) => ReadonlyArray<number>
  } | null
}
