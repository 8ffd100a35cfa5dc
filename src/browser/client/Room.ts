/** The public types of a connected room. */
import type { PredictionMeasures } from "../../core/client/prediction/Predictor.ts"
import type { Download } from "../../core/client/session/PieceReader.ts"
import type { Points } from "../../core/client/smoothing/Smoothing.ts"
import type { MoveCalls } from "../../games/form/Form.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { RoomOptions, Stage } from "../../protocol/Match.ts"
import type { BotLevel } from "../../protocol/Session.ts"
import type { ClientError } from "./ClientError.ts"
import type { QueuePlace } from "./Connection.ts"
import type { CodeOffer } from "./tab/CodeOffer.ts"

/** The type of a game's shared view. */
export type ViewOf<G extends AnyGame> = ReturnType<G["view"]>
/** The type of a game's inputs. */
export type InputOf<G extends AnyGame> = G["Input"]["Type"]
/** The type of a game's actions. */
export type ActionOf<G extends AnyGame> = NonNullable<G["Action"]>["Type"]
/** The type of a game's events. */
export type EventOf<G extends AnyGame> = NonNullable<G["Event"]>["Type"]
/** The type of a game's private views. */
export type PrivateViewOf<G extends AnyGame> = NonNullable<G["PrivateView"]>["Type"]

/** A seated player. */
export interface Player {
  readonly seat: number
  readonly name: string
  /** `#rrggbb` */
  readonly color: string
  /** Whether the player is disconnected but may return. */
  readonly away: boolean
  readonly bot: boolean
  /** Whether the player is ready for the next match. */
  readonly ready: boolean
  /** Whether this is the local player. */
  readonly self: boolean
  /** From 1. It is set once a match has begun, if the game's `queue` has `teams`. */
  readonly team?: number
}

/** The state of a room's match. */
export interface Match {
  readonly stage: Stage
  /** Matches begun so far. */
  readonly round: number
  /** The seats in the match. */
  readonly players: ReadonlyArray<number>
  /** The seats that the match is waiting for. */
  readonly awaited: ReadonlyArray<number>
  /** Seconds until the stage ends, rounded up, or null. Between matches, the start waits this long for a player. */
  readonly secondsLeft: number | null
  /** The last value given to `setReady`. It is reset when a match begins, and when the options change. */
  readonly ready: boolean
  /** The options of the current or next match. */
  readonly options?: RoomOptions | undefined
}

/** An entry in the cluster's list of rooms. */
export interface RoomListing {
  readonly id: string
  readonly players: number
  readonly seatsMax: number
  /** Null for games without matches. */
  readonly stage: Stage | null
  readonly options: RoomOptions | null
}

/** A game with a quorum needs `needed` `of` its nodes. `missing` has the names of those that do not answer. */
export interface MissingMajority {
  readonly missing: ReadonlyArray<string>
  readonly needed: number
  readonly of: number
}

/** Play that the player has seen was undone. It may include moves that had resolved. */
export interface Rollback {
  /**
   * - `split`: the game was running in two places, and the other one continues.
   * - `absence`: while this client or its node was away, others continued from an older state.
   * - `failover`: the client has moved to a node that lacks the latest play.
   */
  readonly cause: "split" | "absence" | "failover"
  /** How much was undone, as far as is known. */
  readonly ticks: number
  readonly seconds: number
  /** Each player's score before and after, where they are known. `after` is null for a player who is gone. */
  readonly scores: ReadonlyArray<{ readonly name: string; readonly before: number; readonly after: number | null }>
}

/** The room's moderator is the player who started the game. */
export interface Moderation {
  /** Whether this client may lock the room and remove players. */
  readonly isModerator: boolean
  /** Whether new players are refused. */
  readonly isLocked: boolean
}

/** The client's connection to the cluster. */
export interface ConnectionState {
  /**
   * `waiting`: the node has no host at the moment. `reconnecting` includes a tab that has just woken up.
   * `unavailable`: the room's servers cannot be reached, or cannot save it. `outdated`: the game has been updated, and a reloaded
   * page gets the same seat. `suspended`: see `fault`. Only `outdated` and `closed` are final.
   */
  readonly status: "connected" | "waiting" | "unavailable" | "reconnecting" | "suspended" | "outdated" | "closed"
  /** Set while the room is `unavailable` because its servers cannot save it. Actions wait until they can. */
  readonly waitsFor?: "storage"
  /**
   * Set while an error in the game's rules keeps the room `suspended`, or its `view` from being updated. `message` is for
   * the player. If `canRestart` is set, offer `restart()`.
   */
  readonly fault?: { readonly kind: "suspended" | "view"; readonly message: string; readonly canRestart: boolean }
  /** Set while the link is too slow for the game, so that this client gets fewer views, or gets them late. */
  readonly isWeak?: true
  /** Set while a large view is taking long to arrive. For the first view, see `onProgress`. */
  readonly download?: Download
  /** Set while the client is `reconnecting` and waits in a server's queue. For the first connection, see `onQueue`. */
  readonly queue?: QueuePlace
  /** Set while another device or tab has taken this client's seat. Tell the player, and offer `playHere()`. */
  readonly isSuperseded?: true
  /** Set once the moderator, the rules or the backend have removed this player or spectator from the room. */
  readonly isRemoved?: true
  /** In a tab that is a light client, the name of the replica that serves it. `node` is still the tab's own. */
  readonly servedBy?: string
  /** The names of the node that the client uses and of the room's host. */
  readonly node: string | null
  readonly host: string | null
  /** Between tabs, the name of the player whose tab is the host, or null if that player has given none. */
  readonly hostPlayer?: string | null
  readonly epoch: number
  /** The round trip to the host, in milliseconds. */
  readonly pingMs: number | null
  /** Set while the game is paused because too few of its nodes are running. See `recover`. */
  readonly majority: MissingMajority | null
  /** Whether the match is being saved where this client is connected: by its tab, its node or the runners. */
  readonly isSaved: boolean
  /** Why reconnecting has failed so far, or why the connection was closed. */
  readonly error: ClientError | null
}

/** Everything needed to draw one frame. */
// oxlint-disable-next-line typescript/no-explicit-any -- most games have no private view
export interface Frame<View, PrivateView = any> {
  /**
   * The latest view, extrapolated with the game's `ahead`. With `track` and `predict`, the local seat is predicted. With
   * `prediction`, it is the view of the predicted state, which includes the player's pending inputs and actions.
   */
  readonly view: View
  /** The local seat's private view, or null. With `trackPrivate` and the game's `predictPrivate`, it is predicted. */
  readonly privateView?: PrivateView | null
  /** Where to draw the objects of `track` and `trackPrivate`. They are interpolated, and corrections fade out. */
  readonly points: Points
  /** Set in a game with `prediction`, except in a replay. */
  readonly prediction?: PredictionMeasures | undefined
  readonly players: ReadonlyArray<Player>
  readonly seat: number | null
  /** Whether the game is paused because there is no host or no connection. */
  readonly waiting: boolean
  /** A monotonic clock in milliseconds. `passedMs` is the time since the previous frame, up to 250. */
  readonly nowMs: number
  readonly passedMs: number
}

/** What a listener learns about an event. */
export interface EventInfo {
  /** The room's tick in which it happened. */
  readonly tick: number
  /** Whether the host has yet to confirm it. */
  readonly predicted: boolean
}

export interface EventOptions<Event = unknown> {
  /**
   * In a game with `prediction`, the listener gets an event in the frame that first predicts it, and not again when it is
   * confirmed. Events that were not predicted arrive when they are confirmed.
   * @default false
   */
  readonly predicted?: boolean | undefined
  /** Called for a predicted event that has not happened, nor an equal one within 200 ms of its tick. */
  readonly onCancel?: ((event: Event, info: EventInfo) => void) | undefined
  /** Called in place of events that this client may have missed, as after a long time without a connection. */
  readonly onGap?: (() => void) | undefined
}

/** A completed failover. */
export interface HostChange {
  readonly epoch: number
  readonly host: string
  readonly failoverMs: number | null
}

/** Some of the options that a game's `Options` or `PlayerOptions` describes. */
type Chosen<G, Name extends "options" | "playerOptions"> = G extends { readonly "~types": Record<Name, infer Options> }
  ? unknown extends Options ? RoomOptions : Partial<Options>
  : RoomOptions

/** Where to play, and under which name. */
export interface JoinOptions<G extends AnyGame = AnyGame> {
  /**
   * The room's name. The room is opened if it does not exist.
   * @default the room that this tab was in, or "main"
   */
  readonly room?: string | undefined
  /** With false, a `room` that does not exist is an error. @default true */
  readonly create?: boolean | undefined
  /** Opens a new room that no list shows. Others join it with the code from `offerCode`, or with `link`. */
  readonly unlisted?: boolean | undefined
  /** Like `unlisted`, but the room's players enter the game's `queue` together once they are all ready. It needs a server. */
  readonly party?: boolean | undefined
  /** Joins the room with this short code, such as `K7M-4QX`. A wrong code is an error. */
  readonly code?: string | undefined
  /** Takes a seat with other players who have asked for the same `options`. It needs a server. */
  readonly quickMatch?: boolean | undefined
  /** The room's options, if this client opens the room. */
  readonly options?: Chosen<G, "options"> | undefined
  /** What this player brings to a new seat, such as a character. The game needs `PlayerOptions`. */
  readonly playerOptions?: Chosen<G, "playerOptions"> | undefined
  /**
   * Up to 24 characters. A seat keeps the name that it was taken with.
   * @default the name that this tab used before, or "Player"
   */
  readonly name?: string | undefined
  /** `#rrggbb`. If it is taken, the player gets another one. */
  readonly color?: string | undefined
}

/** The values of a room. Each keeps its identity until it changes. */
export interface RoomState<G extends AnyGame = AnyGame> {
  readonly id: string
  /** The latest view that the host has confirmed. With the game's `predictMoves`, it also shows the pending moves. */
  readonly view: ViewOf<G>
  /** The local seat's private view, or null. */
  readonly privateView: PrivateViewOf<G> | null
  /** Null while spectating. */
  readonly seat: number | null
  /** Ordered by seat. */
  readonly players: ReadonlyArray<Player>
  /** Null for games without matches. */
  readonly match: Match | null
  readonly rooms: ReadonlyArray<RoomListing>
  /** True while the server has more listed rooms than it sends. Your backend can list them all. */
  readonly hasMoreRooms?: boolean
  readonly connection: ConnectionState
  readonly moderation: Moderation
  /** A link that takes others to this room. It contains the key or the invitation. */
  readonly link: string
}

/** A connection to a room. Each method that adds a listener returns a function that removes it. */
export interface Room<G extends AnyGame = AnyGame> extends RoomState<G> {
  /** The game that was given to `connect`. */
  readonly game?: G | undefined
  /**
   * Calls the listener whenever one of the room's values has changed. A listener that declares a parameter gets the values,
   * and is also called at once, which makes a room a Svelte store.
   */
  subscribe(listener: (state: RoomState<G>) => void): () => void
  subscribe(listener: () => void): () => void
  /** Calls the listener now, and whenever the view or the private view changes. */
  onView(listener: (view: ViewOf<G>) => void): () => void
  /** Calls the listener on each animation frame, or about 60 times a second outside a browser. */
  onFrame(listener: (frame: Frame<ViewOf<G>, PrivateViewOf<G>>) => void): () => void
  /** The frame to draw now, for apps with their own render loop. */
  frame(): Frame<ViewOf<G>, PrivateViewOf<G>>
  /**
   * Calls the listener with each event that the rules `announce` from now on, once and in order, when the host has
   * confirmed it. The room's first listeners also get the events of the last two seconds since it was entered.
   * @throws ClientError if the game has no `Event`.
   */
  onEvent(listener: (event: EventOf<G>, info: EventInfo) => void, options?: EventOptions<EventOf<G>>): () => void
  /** Reports every change of the room's host. */
  onHostChange(listener: (change: HostChange) => void): () => void
  /**
   * Reports undone play, which you should show to the player. One that happened while connecting is reported to the first
   * listener. Without a listener, a built site shows its own notice, and other apps get a warning in the console.
   */
  onRollback(listener: (rollback: Rollback) => void): () => void
  /** Reports a lost seat, an ended room or an incompatible node. Without a listener, errors go to the console. */
  onError(listener: (error: ClientError) => void): () => void

  /**
   * Sets the held input, such as a direction. At most about one per tick is sent. Ignored while spectating. It is
   * sent again after a reconnect or after the seat was away, so use a move for anything that must not repeat.
   * @throws ClientError that names the field, if the input does not match the game's `Input`.
   */
  setInput(input: InputOf<G>): void
  /**
   * Each function makes a move, which is applied exactly once and in order. It resolves when `view` shows its effect, and rejects
   * with a `ClientError`, whose reason is `refused` if the rules refused it, or `late` if its turn or match is over. With the game's `predictMoves`, the views show the
   * move at once, and no longer do if it is rejected. With `prediction`, frames do the same by the move's own rule.
   */
  readonly moves: MoveCalls<ActionOf<G>, Promise<void>>
  /** Marks the player as ready, or no longer ready, for a match or rematch. */
  setReady(isReady?: boolean): void
  /** Adds a bot, which gives up its seat when another person joins. Only seated players can add one. */
  addBot(level?: BotLevel): void

  /**
   * Refuses new players, or admits them again. Like `remove` and `recover`, it rejects with a `ClientError` unless it is
   * called in the tab or on the machine of the node that may decide it.
   */
  lock(isLocked?: boolean): Promise<void>
  /** Removes the player in this seat, who cannot return to the room from the same tab. */
  remove(seat: number): Promise<void>
  /** Continues without the nodes in `connection.majority`. Play that only they have is lost. */
  recover(): Promise<void>
  /** Gives up the game and starts a new one with the same players. It rejects unless `connection.fault.canRestart` is set. */
  restart(): Promise<void>

  /**
   * Gives the listener a short code with which others can join. Between tabs the code is short-lived, and the listener is
   * called again whenever a guest asks to be admitted. On a server it lasts as long as the room, which must be `unlisted`.
   * Returns a function that ends a tab's code.
   */
  offerCode(listener: (offer: CodeOffer) => void): () => void

  /** Takes a seat. If that is refused, the promise rejects and the client spectates. */
  join(options?: JoinOptions<G>): Promise<void>
  /**
   * Takes the seat back while `connection.isSuperseded` is set. Without an account, it rejects with `token` if the seat has
   * moved to another browser.
   */
  playHere?(): Promise<void>
  /** Gives up the seat, if any, and spectates in this or another room. */
  watch(room?: string): Promise<void>
  /** Gives up the seat and closes the room. Without a connection, it keeps trying to tell the server for 30 s. */
  leave(): void
  /** Disconnects. The seat is kept for a while, as it is when a tab closes. */
  close(): void
}
