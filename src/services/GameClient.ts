/**
 * What a screen needs of the cluster, at the node that serves it: browser pages (through `WebGateway`) and bots alike.
 * It rides through changes of host; a seat stays a seat.
 */
import { Context, type Effect, Schema, type Scope, type Stream } from "effect"
import type { Player } from "../core/screen/State.ts"
import type { ReceivedView as ShownView } from "../core/screen/Views.ts"
import type { EndReason } from "../protocol/Event.ts"
import type { RoomId, SeatId } from "../protocol/Ids.ts"
import { type NumberedInput, SeatRefusal } from "../protocol/Input.ts"
import type { Act, RoomOptions } from "../protocol/Match.ts"
import type { Measure } from "../protocol/Moderation.ts"
import type { Cluster, HostChanged, Lost } from "../protocol/Session.ts"
import { Told } from "./Told.ts"

/**
 * The host gave no seat, or the room has `ended` though people played there, or was `closed`; or, from a server, that it speaks another
 * `version` of the protocol, that another screen plays with this token now (`token`), or that the screen's address
 * has as much as one may have (`address`).
 */
export class SeatError extends Schema.TaggedError<SeatError>()("SeatError", {
  reason: Schema.Literal(...SeatRefusal.literals, "ended", "closed", "version", "token", "address")
}) {
  /** For the player. */
  get detail(): string {
    return seatRefusals[this.reason]
  }

  override get message(): string {
    return this.detail
  }
}

/** Nothing came of a measure. `detail` says why. */
export class ModerationError extends Told<ModerationError>()("ModerationError", {}) {}

/** Of a room that has ended for this reason. */
export const endOf = (why: EndReason): SeatError => new SeatError({ reason: why === "closed" ? "closed" : "ended" })

const seatRefusals: { readonly [reason in SeatError["reason"]]: string } = {
  "full": "All seats of this room are taken.",
  "started": "A match is on: you are in the next one, if a seat is free.",
  "ended":
    "This game's rules have failed, so the room has ended: the log of its node says where. Play again in a new one.",
  "closed": "Whoever is in charge has closed this room.",
  "locked": "Whoever is in charge lets nobody else into this room.",
  "removed": "Whoever is in charge has removed you from this room.",
  "no-room": "This room is not there any more.",
  "too-many-rooms": "There are as many rooms as this cluster carries: play in one of them.",
  "version": "This node and what it plays through speak different versions.",
  "token": "This seat is played in another window now.",
  "address": "Your address has as many seats or rooms here as one may have: play when somebody there has left."
}

/** A view that may be shown: what it holds survives the death of its host (see design: what screens may see). */
export type { ShownView }

/** What is told of a change of host; `lost` concerns one room, and `ended` one that ended though people played there. */
export type Notice =
  | HostChanged
  | { readonly room: RoomId; readonly lost: Lost }
  | { readonly room: RoomId; readonly ended: EndReason }

export interface HeldSeat {
  /** The seat that was got first. */
  readonly seat: SeatId
  /**
   * The seat, and each other one that the same token gets: when the room's state is replaced after a split, or this node
   * was out of sight for too long, the old seat may be gone. A new seat counts its inputs from its own `acks`. Fails when
   * there is none for this player any more: the room is full, or in the middle of a match. Then nothing is held.
   */
  readonly seats: Stream.Stream<SeatId, SeatError>
  /** This seat in a view: whose `acks` entry is this player's. Null where the view has no seat of this token. */
  readonly within: (shown: ShownView) => SeatId | null
  /**
   * Sends all inputs that no view has acknowledged, oldest first, numbered without gaps from the seat's last applied
   * number. Never waits; what gets lost on the way must be sent again by the caller, which is why it says all.
   */
  readonly input: (inputs: ReadonlyArray<NumberedInput>) => Effect.Effect<void>
  /** Says this once; what gets lost on the way must be said again, until the view shows it (`Match.due`). */
  readonly act: (act: Act, ballot: number) => Effect.Effect<void>
  /** Whether the player can be heard. The seat of one who cannot is away, though it is held here, until it can. */
  readonly present: (isPresent: boolean) => Effect.Effect<void>
  /** Gives the seat up for good. */
  readonly leave: Effect.Effect<void>
}

/** The cluster as this node sees it; the gateway adds where else its pages could be served. */
export interface ClusterView extends Omit<Cluster, "_tag" | "elsewhere"> {
  /** The pages that other nodes share, by node name. */
  readonly pages: ReadonlyArray<{ readonly name: string; readonly page: string }>
}

export interface Client {
  /** Starts with the present one, then on every change and about once a second. */
  readonly cluster: Stream.Stream<ClusterView>
  /** From the subscription on. */
  readonly notices: Stream.Stream<Notice>
  /** A room's views: first the newest, if there is one, then each; a slow subscriber misses some, never the newest. */
  readonly watch: (room: RoomId) => Stream.Stream<ShownView>
  /**
   * The same views without a stream, for who watches many rooms: each is told at once, until the scope ends. The listener must not
   * throw, nor take long.
   */
  readonly follow: (room: RoomId, listener: (shown: ShownView) => void) => Effect.Effect<void, never, Scope.Scope>
  /**
   * Takes the seat that the token holds, or a new one; waits for a host as long as it takes. The room is opened if it is
   * not there. When the scope closes without `leave`, the seat is kept for `seatKeptMs` for whoever comes with its token.
   */
  readonly take: (room: RoomId, player: Player) => Effect.Effect<HeldSeat, SeatError, Scope.Scope>
  /**
   * Opens a room with these options of the game, unless there is one of that name; done when it is there. Options that the
   * game does not take open nothing, ever: check them before.
   */
  readonly open: (room: RoomId, options: RoomOptions) => Effect.Effect<void>
  /** Done when the room is as the measure wants it. Fails where the people at this node are not in charge there. */
  readonly moderate: (room: RoomId, measure: Measure) => Effect.Effect<void, ModerationError>
  /** A screen's own finding that its acknowledged inputs were not applied exactly once; counted in the status. */
  readonly dispute: (room: RoomId, seat: SeatId, detail: string) => Effect.Effect<void>
  /** How many disputes there were. */
  readonly disputed: Effect.Effect<number>
}

export class GameClient extends Context.Tag("hostless/GameClient")<GameClient, Client>() {}
