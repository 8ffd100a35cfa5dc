/**
 * The API through which clients, both browser pages (via `WebGateway`) and bots, use the cluster. Seats and
 * subscriptions survive a change of host.
 */
import { Context, type Effect, Schema, type Scope, type Stream } from "effect"
import type { Fault } from "../../core/client/session/State.ts"
import type { Player } from "../../core/client/session/State.ts"
import type { ReceivedView as ShownView } from "../../core/client/session/Views.ts"
import type { EndReason } from "../../protocol/Event.ts"
import type { RoomId, SeatId, SeatToken, Seq } from "../../protocol/Ids.ts"
import type { NumberedInput } from "../../protocol/Input.ts"
import type { Act, RoomOptions } from "../../protocol/Match.ts"
import type { Measure } from "../../protocol/Moderation.ts"
import type { Cluster, HostChanged, Lost } from "../../protocol/Session.ts"
import { Refusal } from "../../protocol/Subscription.ts"
import type { OwnView } from "../../protocol/View.ts"
import { DetailedError } from "../node/DetailedError.ts"

/**
 * A player could not get or keep a seat. `reason` is the host's `SeatRefusal` or one of these:
 * - `ended`: the room ended while it still had players.
 * - `closed`: the moderator, the rules or the backend closed the room.
 * - `version`: the server uses a different protocol version.
 * - `token`: another client is now playing with this token, or has replaced it.
 * - `address`: the client's account or address has reached its quota.
 * - `auth`: the server admits only clients that have signed in.
 * - `outdated`: the room runs a newer version of the game. The seat is kept for the updated program.
 * - `migration`: the room was saved by an older version of the game, and cannot be migrated.
 * - `unloadable`: the stored room is damaged, or does not fit the rules.
 * - `expired`: the room ended because no player came within the game's `lifetime`.
 * - `refused`: the game's rules failed to open the room, to seat the player or to show the room.
 */
export class SeatError extends Schema.TaggedError<SeatError>()("SeatError", {
  reason: Refusal,
  /** Replaces the reason's usual message. */
  explanation: Schema.optional(Schema.String)
}) {
  /** A message for the player. */
  get detail(): string {
    return this.explanation ?? seatRefusals[this.reason]
  }

  override get message(): string {
    return this.detail
  }
}

/**
 * An action was not applied, or may not have been. `reason` is one of these:
 * - `refused`: the rules refused it, and `detail` is their reason.
 * - `late`: it was made before the current turn or match began.
 * - `invalid`: it does not match the game's `Action` schema, or is too large.
 * - `overflow`: too many actions are waiting.
 * - `cancelled`: it was not applied, because the seat or room was left or the game was updated.
 * - `unknown`: it was sent, but its result can no longer be found out. It was applied at most once.
 */
export class ActionError extends DetailedError<ActionError>()("ActionError", {
  reason: Schema.Literal("refused", "late", "invalid", "overflow", "cancelled", "unknown")
}) {}

/** A moderation action had no effect. `detail` says why. */
export class ModerationError extends DetailedError<ModerationError>()("ModerationError", {}) {}

/** The error for players of a room that ended for the given reason. */
export const endOf = (why: EndReason): SeatError =>
  new SeatError({ reason: why === "closed" || why === "expired" ? why : "ended" })

const seatRefusals: { readonly [reason in SeatError["reason"]]: string } = {
  "full": "All seats in this room are taken.",
  "started": "A match is in progress. New players can take a seat once it is over.",
  "ended":
    "The room has ended because of an error in the game's rules. See the node's log for details, or play in a new room.",
  "refused": "You cannot join this room, because of an error in the game.",
  "closed": "This room has been closed.",
  "expired": "This room has expired, because nobody played in it for too long.",
  "outdated": "The game has been updated. Reload or restart it to continue.",
  "migration": "This room was saved by an older version of the game, and cannot be migrated.",
  "unloadable": "This room has been kept, but the server cannot load it.",
  "locked": "This room is locked.",
  "removed": "You have been removed from this room.",
  "no-room": "This room no longer exists.",
  "too-many-rooms": "The server has no space for another room. Join an existing room, or try again later.",
  "version": "The client and the server use different protocol versions.",
  "auth": "This game needs you to sign in, which this client cannot do.",
  "token": "This seat is now being played in another window or on another device.",
  "address": "Your account or address has reached its limit of seats or rooms. Leave a room, or try again later."
}

/** A view that is safe to show, because its contents survive a crash of the host. */
export type { ShownView }

/**
 * Reports a change of host, play that was undone in a room (`lost`), or a room that ended while it had players
 * (`ended`).
 */
export type Notice =
  | HostChanged
  /** `wasStored`: the play was from before the node's restart, so its players may not have reconnected yet. */
  | { readonly room: RoomId; readonly lost: Lost; readonly wasStored?: true }
  | { readonly room: RoomId; readonly ended: EndReason }

export interface HeldSeat {
  /** The seat that was first assigned. */
  readonly seat: SeatId
  /**
   * Emits the current seat, then each new seat assigned to the same token. The old seat can disappear when a partition
   * heals or after this node was unreachable for too long. A new seat numbers its inputs from its own `acks` entry.
   * Fails, and releases the seat, if the player cannot be seated again because the room is full or a match is in
   * progress.
   */
  readonly seats: Stream.Stream<SeatId, SeatError>
  /**
   * Finds this player's seat in a view, which is also the key of its `acks` entry. Null if the token has no seat there.
   */
  readonly within: (shown: ShownView) => SeatId | null
  /**
   * This seat's private view at the same event as a view from `watch` or `follow`. Null if the game has no
   * `privateView`, or if the token's seat is not in the game there.
   */
  readonly privateView: (shown: ShownView) => unknown
  /** This seat's own part of a view: its private view and its events. */
  readonly own: (shown: ShownView) => OwnView | null
  /**
   * Sends inputs without blocking. Delivery is unreliable, so pass all unacknowledged inputs on every call: oldest
   * first, numbered consecutively after the seat's last applied input. In a game with `prediction`, `ticks` can name
   * the tick at which each input should count. The host holds an early input until then, for up to a second.
   */
  readonly input: (inputs: ReadonlyArray<NumberedInput>, ticks?: ReadonlyArray<number>) => Effect.Effect<void>
  /**
   * Queues one of the game's actions and completes once it has been applied. Actions are applied exactly once, in the
   * order queued, also across a change of host. Interrupting the effect does not withdraw the action.
   * `seen` is the `seq` of the view on which the player has decided, and by default that of the latest one.
   */
  readonly action: (action: unknown, seen?: Seq) => Effect.Effect<void, ActionError>
  /** Sends a match action once. Delivery is unreliable, so repeat it until a view shows it (see `Match.due`). */
  readonly act: (act: Act, ballot: number) => Effect.Effect<void>
  /** Reports whether the player is reachable. While the player is not, the seat is kept but marked as away. */
  readonly present: (isPresent: boolean) => Effect.Effect<void>
  /** Gives up the seat permanently. */
  readonly leave: Effect.Effect<void>
}

/** The cluster as this node sees it. The gateway adds the addresses that a page can fail over to. */
export interface ClusterView extends Omit<Cluster, "_tag" | "elsewhere"> {
  /** The pages that other nodes share, with each node's name. */
  readonly pages: ReadonlyArray<{ readonly name: string; readonly page: string }>
}

export interface Client {
  /** Emits the current view of the cluster, then again on every change and about once a second. */
  readonly cluster: Stream.Stream<ClusterView>
  /** Emits the notices that occur after subscribing. */
  readonly notices: Stream.Stream<Notice>
  /**
   * Emits a room's latest view, if any, then each new one. A slow subscriber skips views but always gets the latest.
   */
  readonly watch: (room: RoomId) => Stream.Stream<ShownView>
  /**
   * Like `watch`, but calls `listener` synchronously until the scope closes, which is cheaper for many rooms. The
   * listener must be fast and must not throw. `onFault` is called when the room is suspended or its view fails, and with
   * null when that is over.
   */
  readonly follow: (
    room: RoomId,
    listener: (shown: ShownView) => void,
    onFault?: (fault: Fault | null) => void
  ) => Effect.Effect<void, never, Scope.Scope>
  /**
   * Takes the seat that belongs to the player's token, or a new seat. Opens the room if necessary and waits
   * indefinitely for a host, and for a suspended room to resume. If the scope closes without `leave`, the seat is kept for that token for `seatKeptMs`.
   */
  readonly take: (room: RoomId, player: Player) => Effect.Effect<HeldSeat, SeatError, Scope.Scope>
  /**
   * Tells the host that this token's player is loading a page, so that the seat is kept for a minute longer. It returns at once.
   * A client of a remote server lacks it.
   */
  readonly holdSeat?: (room: RoomId, token: SeatToken) => Effect.Effect<void>
  /**
   * Opens a room with the given game options unless it already exists, and completes once it exists. Validate the
   * options first: with invalid options the room never opens.
   */
  readonly open: (room: RoomId, options: RoomOptions) => Effect.Effect<void>
  /**
   * Applies a moderation action and completes once it has taken effect. Fails if this node does not moderate the room.
   */
  readonly moderate: (room: RoomId, measure: Measure) => Effect.Effect<void, ModerationError>
  /**
   * Completes once this version of the game turns out to be unable to show the room, with the reason `outdated`,
   * `migration` or `unloadable`. No more views follow, and the room's seats fail with the same error.
   */
  readonly barred: (room: RoomId) => Effect.Effect<SeatError>
  /** Asks once for a new game in a room whose fault allows that. Repeat it until the fault is over. */
  readonly restart: (room: RoomId) => Effect.Effect<void>
  /** Like `HeldSeat.action`, for a spectator with this name. */
  readonly spectatorAction: (room: RoomId, name: string, action: unknown) => Effect.Effect<void, ActionError>
  /** Records a client's report that its acknowledged inputs were not applied exactly once. The status counts these. */
  readonly dispute: (room: RoomId, seat: SeatId, detail: string) => Effect.Effect<void>
  /** The number of `dispute` reports so far. */
  readonly disputed: Effect.Effect<number>
}

export class GameClient extends Context.Tag("hostless/GameClient")<GameClient, Client>() {}
