/** Where rooms live in a cluster of runners. Each call goes to the room's entity, and may be made again whatever became of it. */
import { Context, type Effect, Schema } from "effect"
import { Count, PeerId, type RoomId } from "../protocol/Ids.ts"
import type { RoomOptions } from "../protocol/Match.ts"
import { ReignRef } from "../protocol/Reign.ts"
import { Told } from "./Told.ts"

/**
 * `away`: its runner or the storage has not answered within 2 s. `too-many-rooms`: its runner takes no more. `version`: this version of
 * the game opens no more rooms. `no-room`: there is none, or the game opens none with such options.
 */
export class PlacementError extends Told<PlacementError>()("PlacementError", {
  reason: Schema.Literal("away", "too-many-rooms", "version", "no-room")
}) {}

export const Placement = Schema.Struct({
  reign: ReignRef,
  standby: Schema.NullOr(PeerId),
  isOpen: Schema.Boolean,
  /** How many more rooms its runner takes. */
  free: Count
})
export type Placement = typeof Placement.Type

export interface RoomPlacementService {
  /** Where it lives, or would. Changes nothing. */
  readonly status: (room: RoomId) => Effect.Effect<Placement, PlacementError>
  /** Wakes it from the journal, unless it is open. */
  readonly attach: (room: RoomId) => Effect.Effect<Placement, PlacementError>
  /** The same, but opens it where there is none: with these options of a game of matches, or its usual ones. */
  readonly open: (room: RoomId, options: RoomOptions | null) => Effect.Effect<Placement, PlacementError>
  /** Opens a new room: of three names by chance, by the one whose runner has most room (Mitzenmacher's power of two choices). */
  readonly reserve: (options: RoomOptions | null) => Effect.Effect<RoomId, PlacementError>
  /** Ends it, and its players are told. */
  readonly close: (room: RoomId) => Effect.Effect<Placement, PlacementError>
}

export class RoomPlacement extends Context.Tag("hostless/RoomPlacement")<RoomPlacement, RoomPlacementService>() {}
