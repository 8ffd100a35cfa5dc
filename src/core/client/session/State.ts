/**
 * The state, inputs and outputs of a client's session: the room it shows and the seat it holds. A session is
 * independent of the transport and continues from one node to the next.
 */
import type { Account } from "../../../protocol/Account.ts"
import type { Profile, RoomId, SeatId, SeatToken } from "../../../protocol/Ids.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import type { ReignMarks } from "../../../protocol/ReignMarks.ts"
import type { Renewal, Retry } from "../../../protocol/SeatTokens.ts"
import type { ClientMessage, Cluster, NodeMessage, Welcome } from "../../../protocol/Session.ts"
import type { Refusal } from "../../../protocol/Subscription.ts"
import type { RoomView, SharedView } from "../../../protocol/View.ts"
import type { FromNode } from "../../../protocol/ViewBits.ts"
import type { Codec } from "../../data/codec/Codec.ts"
import type { ActionChecks } from "../../room/SendableAction.ts"
import type { Divergence } from "../prediction/Divergence.ts"
import * as ActionQueue from "./ActionQueue.ts"
import type * as HeldSeat from "./HeldSeat.ts"
import type { LastChange } from "./LastChange.ts"
import * as Losses from "./Losses.ts"
import type { Played, PositionStore } from "./Positions.ts"
import type { TokenStore } from "./TokenChain.ts"
import type { ViewReader } from "./ViewCodec.ts"
import * as Views from "./Views.ts"

/** A seat that is missing from the views for this long is requested again. */
export const missingMs = 1_500

export interface Options {
  /**
   * The client's version of the game with this name.
   * @default the version of the first node
   */
  readonly versionOf?: ((game: string) => number | undefined) | undefined
  /** Validates the result of applying a patch. */
  readonly isView: (value: unknown) => value is RoomView
  /**
   * Whether the client extrapolates with the game's `ahead` and so does not need predictable views.
   * @default false
   */
  readonly foresees?: boolean | undefined
  /** See the option of `connect`. @default true */
  readonly roomList?: boolean | "lobby" | undefined
  /** Set between tabs, where the loss of ticks in which nothing happened is not reported. */
  readonly skipsEmptyTicks?: boolean | undefined
  /** A fresh random secret that identifies this session and its actions. */
  readonly sender: SeatToken
}

/** A player's seat token and profile. */
export interface Player {
  /** The player's first token, which names the seat. */
  readonly token: SeatToken
  readonly profile: Profile & { readonly options?: RoomOptions }
  /**
   * For a thin client: where to keep the tokens that replace the first one. With it, a node that the player has left
   * cannot take the seat back. Without it, `token` stays valid, and the nodes derive a new token from it for each move.
   */
  readonly tokens?: TokenStore | undefined
  /**
   * For a thin client: where to keep how far the player has seen the room.
   */
  readonly positions?: PositionStore | undefined
  /** For a gateway: the tokens that its client has presented. */
  readonly renewal?: Renewal
  /** For a gateway: the account that it has verified. Any request but a `retry` takes the account's seat over. */
  readonly account?: Account
  /** With `account`, the client's own first token. */
  readonly clientToken?: SeatToken
  /** The ids of the guests that the account has been. Set only by a server with `guests`. */
  readonly aliases?: ReadonlyArray<string> | undefined
  /** See `Join.keepsSeat`. */
  readonly keepsSeat?: boolean | undefined
  /** Set unless the player has asked for the seat. */
  readonly retry?: Retry | undefined
  /** For a gateway: the game options that its client has chosen, in case taking the seat opens the room. */
  readonly options?: RoomOptions
}

/** The seat that the client holds or has requested. */
export interface Seat extends Player {
  readonly held: HeldSeat.HeldSeat
  /**
   * The player's name and colour in views. The colour may differ from the requested one, and is null until a view shows
   * it.
   */
  readonly looks: { readonly name: string; readonly color: string | null }
  /**
   * Whether the node has confirmed this seat a second time although views show another name, so the name must be
   * accepted.
   */
  readonly isRetold: boolean
}

/** Why a room cannot be played as usual. */
export type Fault = NonNullable<Extract<NodeMessage, { readonly _tag: "room-fault" }>["fault"]>

export interface Counters {
  readonly views: number
  readonly resyncs: number
  readonly dropped: number
}

export interface State {
  readonly options: Options
  /** Whether a node has sent its welcome on the current connection, and has the rules in force. */
  readonly isWelcome: boolean
  /** The codec for packed views, once it is known. */
  readonly codec: ViewReader | null
  /** Set once the client has failed to reproduce a state. */
  readonly divergence?: Divergence
  /** The latest node's welcome. Nodes with another game than the first are rejected. */
  readonly node: typeof Welcome.Type | null
  /** This client's version of the game, from its first welcome on. */
  readonly gameVersion: number | null
  /** The latest cluster report. */
  readonly cluster: Cluster | null
  readonly room: RoomId | null
  /**
   * The latest subscription. `since` is this room's first one on this connection; messages for older ones are stale.
   */
  readonly subscription: number
  readonly since: number
  readonly seat: Seat | null
  /** The name under which the client acts while it has no seat. */
  readonly spectatorName: string
  readonly views: Views.Views
  /** The room's fault, with the subscription that has reported it. */
  readonly fault?: Fault & { readonly subscription: number } | undefined
  /** Set from a refusal that `awaitsRepair` until the next view. */
  readonly isBarred?: boolean
  /** Set while the room admits this client not even as a spectator. */
  readonly isShutOut?: boolean
  readonly losses: Losses.Losses
  /** Set with `skipsEmptyTicks`, from the room's first view on. */
  readonly lastChange?: LastChange | undefined
  /** What the player saw of this room in an earlier session, until the first view has been compared with it. */
  readonly played?: Played | undefined
  /** The marks of the shown view's log, and the latest that a node has sent. */
  readonly reigns?: ReignMarks | undefined
  readonly nextReigns?: ReignMarks | undefined
  /** Set once new marks have contradicted what the player has seen, until the next view replaces that. */
  readonly forkedTicks?: number | undefined
  /** The id of the cluster that sent the shown view. */
  readonly viewedIn?: string | undefined
  /** Earlier play to which the views' lineage does not reach back. It is lost if they come from another cluster. */
  readonly untraced?: { readonly room: string; readonly clusterId: string; readonly ticks: number } | undefined
  readonly actions: ActionQueue.ActionQueue
  readonly counters: Counters
}

export type Input =
  /** A new connection is open. Nothing more arrives from the previous one. */
  | { readonly _tag: "connected" }
  | { readonly _tag: "received"; readonly message: FromNode }
  /** Enables packed views, read with this codec. */
  | { readonly _tag: "reads"; readonly codec: Codec<SharedView> }
  /** Show this room, and play in it unless `player` is null. */
  | {
    readonly _tag: "enter"
    readonly room: RoomId
    readonly player: Player | null
    readonly spectatorName?: string | undefined
    readonly played?: Played | undefined
  }
  /**
   * Queues an action, which is checked against `schema` if there is one. It is sent as the player, unless the client
   * has no seat or names a `spectator`. Exactly one `action-settled` follows with the same `id`.
   */
  | {
    readonly _tag: "action"
    readonly id: number
    readonly action: unknown
    readonly checks?: ActionChecks
    /** The event of the view on which the player has decided, if that is not the shown one. */
    readonly seen?: ActionQueue.Entry["seen"] | undefined
    readonly spectator?: string | undefined
  }
  /** The client is shutting down, so settle all its actions. */
  | { readonly _tag: "close" }
  /** Give up the seat permanently and continue as a spectator. */
  | { readonly _tag: "leave"; readonly isCancel?: true }
  /** Time has passed. */
  | { readonly _tag: "wake" }

/** The node's messages that the session passes on to the user interface. */
export type Passed = Exclude<
  NodeMessage,
  {
    readonly _tag:
      | "snapshot"
      | "delta"
      | "seated"
      | "refused"
      | "lost"
      | "welcome"
      | "round-trips"
      | "changes"
      | "action-result"
      | "reigns"
  }
>

export type Output =
  | { readonly _tag: "send"; readonly message: ClientMessage }
  | { readonly _tag: "welcomed"; readonly node: typeof Welcome.Type }
  /** The node runs a different game, so the session cannot continue there. */
  | { readonly _tag: "stranger"; readonly game: string }
  /** The node has another version of the game or an older protocol, as during a deploy. Close the connection and try again. */
  | { readonly _tag: "behind"; readonly detail: string }
  /** The client's rules keep diverging from the node's. It is reported once, and play continues. */
  | { readonly _tag: "diverged"; readonly detail: string }
  | { readonly _tag: "viewed"; readonly shown: Views.ReceivedView }
  | { readonly _tag: "seated"; readonly seat: SeatId }
  | { readonly _tag: "refused"; readonly reason: Refusal; readonly detail: string }
  | { readonly _tag: "lost"; readonly lost: Extract<NodeMessage, { readonly _tag: "lost" }> }
  /** The latest view has undone this many ticks, and no node reported the loss in time. */
  | { readonly _tag: "set-back"; readonly ticks: number; readonly shown: Views.ReceivedView }
  /** An action has ended. If it was applied, the latest view already shows its effect. */
  | ({ readonly _tag: "action-settled" } & ActionQueue.Settled)
  | { readonly _tag: "passed"; readonly message: Passed }

export const initial = (options: Options): State => ({
  options,
  isWelcome: false,
  codec: null,
  node: null,
  gameVersion: null,
  cluster: null,
  room: null,
  subscription: 0,
  since: 1,
  seat: null,
  views: Views.none,
  losses: Losses.none,
  actions: ActionQueue.empty,
  spectatorName: "Spectator",
  counters: { views: 0, resyncs: 0, dropped: 0 }
})

/**
 * When a withheld view is shown although no other has followed, as in a committed game. A node without a host has had no
 * chance to catch up.
 */
export const releaseAtMs = ({ cluster, views: { withheld } }: State): number =>
  withheld !== null && cluster?.host != null ? withheld.untilMs : Infinity

/** When to send the next `wake`, on the same clock as `step`, or null. */
export const wakeAtMs = (state: State): number | null => {
  const { actions, isWelcome, losses } = state
  const resendAtMs = isWelcome ? actions.flight?.dueAtMs : undefined
  const atMs = Math.min(losses.owed?.atMs ?? Infinity, resendAtMs ?? Infinity, releaseAtMs(state))
  return atMs === Infinity ? null : atMs
}

/**
 * The client's own seat in a view, or null. A node from the other side of a partition may have given the same number to
 * another player, so the profile must match too, until the node confirms the seat.
 */
export const seatIn = ({ seat }: Pick<State, "seat">, { acks, seats }: RoomView): SeatId | null => {
  const number = seat?.held.seat ?? null
  if (seat === null || number === null || acks[number] === undefined) return null
  const holder = seats[number]?.profile
  if (holder === undefined) return null
  if (seat.looks.color !== null) {
    return holder.name === seat.looks.name && holder.color === seat.looks.color ? number : null
  }
  return holder.name === seat.looks.name || seat.isRetold ? number : null
}

/** Returns the invariants that the session violates. */
export const invariants = (state: State): ReadonlyArray<string> => {
  const { losses, room, seat, since, subscription, views } = state
  const broken: Array<string> = []
  if (since < 1 || since > subscription + 1) {
    broken.push(`the room's first subscription ${since} is out of range (current: ${subscription})`)
  }
  if (room === null && (seat !== null || views.shown !== null)) broken.push("there is a seat or a view, but no room")
  if (views.shown !== null && views.shown.view.room !== room) broken.push(`room ${views.shown.view.room} is shown`)
  if (views.base !== null && views.base.view.room !== room) {
    broken.push(`the delta base belongs to another room, ${views.base.view.room}`)
  }
  if (seat !== null && seat.held.end !== null) broken.push("an ended seat is still held")
  if (losses.owed !== null && views.shown === null) broken.push("a loss notice is pending, but no view was shown")
  return broken
}
