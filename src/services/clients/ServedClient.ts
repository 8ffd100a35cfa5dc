/** What a node's sessions need, beyond `GameClient`, to serve players who are connected from elsewhere. */
import { Context, Effect, Layer, type Scope } from "effect"
import type { Player } from "../../core/client/session/State.ts"
import type * as Action from "../../protocol/Action.ts"
import type { RoomId, SeatId, SeatToken, TokenHash } from "../../protocol/Ids.ts"
import type { NumberedInput } from "../../protocol/Input.ts"
import type { ReplayTicket } from "../../protocol/MatchReplay.ts"
import type { ReignMarks } from "../../protocol/ReignMarks.ts"
import type { Grant, Renewal } from "../../protocol/SeatTokens.ts"
import type { Cluster } from "../../protocol/Session.ts"
import type { OwnView } from "../../protocol/View.ts"
import { type Client, GameClient, type HeldSeat, type SeatError, type ShownView } from "./GameClient.ts"

/** A batch of actions from a client that keeps its own queue. `sender` is that client's secret. */
export interface RelayedBatch extends Action.Batch, Pick<Action.Request, "account" | "limited"> {
  readonly sender: SeatToken
}

export interface ServedSeat extends HeldSeat {
  /** Calls `listener` with each value of `seats`, without the fibers that a stream costs. */
  readonly followSeats: (listener: (seat: SeatId) => void) => Effect.Effect<never, SeatError>
  /** The name that the seat has now, if it is in the room. */
  readonly name: () => string | undefined
  /** See `Seated.grant`. */
  readonly grant: () => Grant | undefined
  /** Another client of this node is taking the seat, so releasing it does not make the player away. */
  readonly handOver: () => void
  /** Another node is taking the seat. Once it is released, the player is away only if that takes longer. */
  readonly moveOn: (withinMs: number) => void
  /** Cancels a search (see `protocol/Queue`). To `leave` is delivered as usual, but to `stay` is sent only once. */
  readonly cancel: (graceMs: number, then: "leave" | "stay") => Effect.Effect<void>
  /** `input` for a socket's callback. Returns false, and does nothing, if that would have to wait. */
  readonly inputNow: (inputs: ReadonlyArray<NumberedInput>, ticks?: ReadonlyArray<number>) => boolean
  /** Forwards a batch to the host once. Repeat it until `resultIn` finds its result. */
  readonly relay: (batch: RelayedBatch) => Effect.Effect<void>
}

export interface Served extends Client {
  readonly take: (room: RoomId, player: Player) => Effect.Effect<ServedSeat, SeatError, Scope.Scope>
  /** Whether this token names a seat in the room. */
  readonly hasSeat: (room: RoomId, token: SeatToken) => boolean
  /** Whether the player with this token has been removed from the room. */
  readonly isRemoved: (room: RoomId, token: SeatToken) => boolean
  /** Whether the player's seat has moved on with a token that the player lacks, so that `take` would fail. */
  readonly isOutdated: (room: RoomId, player: Player) => boolean
  /** Returns a function that finds the seat which this token names in a view. */
  readonly seatFinder: (token: SeatToken) => (shown: ShownView) => SeatId | undefined
  /**
   * Returns a function that finds a token's own part of each view, or null if the token has no seat there. Null if the
   * game has no secrets.
   */
  readonly viewer: ((token: SeatToken, renewal?: Renewal) => (shown: ShownView) => OwnView | null) | null
  /** The only accounts that may see this view, if the backend has restricted its room. */
  readonly admitted: (shown: ShownView) => ReadonlyArray<string> | undefined
  /** The hashes of those who must not see this view (see `core/room/Bans`). */
  readonly banned: (shown: ShownView) => ReadonlyArray<TokenHash> | undefined
  /** A gateway's runners. Null on any other node. */
  readonly runners: {
    /** All rooms in their memory. */
    readonly rooms: () => Cluster["rooms"]
    /** Whether one of them refuses this gateway, because it has no `Accounts`. */
    readonly needAccounts: () => boolean
    /** How many there are. */
    readonly count: () => number
    /** Whether one has ever stopped or died. Also true while none is known. */
    readonly hasLostAny: () => boolean
    /** Asks the room's runner to keep this seat, whose player is waiting here. Repeat it every few seconds. */
    readonly keepSeat: (room: RoomId, token: SeatToken) => void
    /** Reports a connection that was refused before its client could claim a seat. */
    readonly refusedUnknown: () => void
    /** Reports that this gateway is about to close its connections. */
    readonly leave: () => void
  } | null
  /** Asks the host for every tick of the next two seconds, even if the room is idle. */
  readonly keepTicking: (room: RoomId) => Effect.Effect<void>
  /** Whether this is the room's last view, because it has moved to a newer version of the game. */
  readonly isSealed: (shown: ShownView) => boolean
  /** Reports a view that cannot be sent, like a failure of this rule. */
  readonly viewFailed: (shown: ShownView, rule: string, error: Error) => void
  /** What this seat's player needs to watch the replay of the view's match, or null. */
  readonly replayTicket: (shown: ShownView, seat: SeatId) => ReplayTicket | null
  /** Where the room's latest epochs began. */
  readonly reigns: (shown: ShownView) => ReignMarks | undefined
  /** Whether the inspector has moved or paused the room. */
  readonly placement: (
    shown: ShownView
  ) => { readonly placed?: { readonly seq: number }; readonly paused?: object } | undefined
  /** Like `ServedSeat.relay`, for a spectator with this name. */
  readonly relay: (room: RoomId, name: string, batch: RelayedBatch) => Effect.Effect<void>
  /** The result of a relayed batch as of this view, or null if it has not been applied yet. */
  readonly resultIn: (shown: ShownView, batch: RelayedBatch) => Action.Result | null
}

export class ServedClient extends Context.Tag("hostless/ServedClient")<ServedClient, Served>() {
  /** Provides one client under both tags. */
  static readonly layer = <E, R>(
    make: Effect.Effect<Served, E, R>
  ): Layer.Layer<GameClient | ServedClient, E, Exclude<R, Scope.Scope>> =>
    Layer.scopedContext(Effect.map(make, ServedClient.contextOf))

  static contextOf(client: Served): Context.Context<GameClient | ServedClient> {
    return Context.add(Context.make(ServedClient, client), GameClient, client)
  }
}
