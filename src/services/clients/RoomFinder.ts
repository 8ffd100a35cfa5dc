/** Finds rooms for a node's or gateway's clients. Each call waits for as long as there is no host. */
import { Context, type Effect, type Scope } from "effect"
import type { RoomId, SeatId, SeatToken } from "../../protocol/Ids.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import type { PlacementError } from "../cluster/RoomPlacement.ts"

/** A player who waits in a room of a quick match. */
export interface Waiter {
  /** Null while the player has no seat in that room. */
  readonly seat: () => SeatId | null
  readonly avoided: ReadonlyArray<RoomId>
  /** Identifies the player's connection. */
  readonly connection: object
}

export interface RoomFinderService {
  /** Whether the room exists. It is never opened by asking. */
  readonly exists: (room: RoomId) => Effect.Effect<boolean, PlacementError>
  /** The name of an unlisted room that does not exist yet, which contains its code. */
  readonly unusedCode: Effect.Effect<RoomId, PlacementError>
  /**
   * Reserves a seat for 10 s in a room with these options, other than `except`. The room may not be open yet. Asking again
   * with the same token, at any node, gives the same room. `options` must be valid.
   */
  readonly quickMatch: (token: SeatToken, options: RoomOptions, except: RoomId | null) => Effect.Effect<RoomId>
  /**
   * Waits until the player should move, and returns the room to move to. That is `room` itself once the player's match has
   * begun, and null if it cannot begin there. It never returns if the player loses the seat.
   */
  readonly betterRoom: (room: RoomId, waiter: Waiter) => Effect.Effect<RoomId | null>
  /** Makes the players of an open room search as one. The game must have a queue. */
  readonly makeParty: (room: RoomId) => Effect.Effect<void>
  /** Opens the room unless it exists. `options` must be valid. */
  readonly open: (room: RoomId, options: RoomOptions) => Effect.Effect<void, PlacementError>
  /** Keeps a room without players in existence until the scope closes, so that its code stays valid. */
  readonly keepOpen: (room: RoomId) => Effect.Effect<void, never, Scope.Scope>
}

export class RoomFinder extends Context.Tag("hostless/RoomFinder")<RoomFinder, RoomFinderService>() {}
