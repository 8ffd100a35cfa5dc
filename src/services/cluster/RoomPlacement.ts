/** Places rooms on a cluster's runners. Each call goes to the room's entity and is safe to retry. */
import { Context, type Effect, Schema } from "effect"
import { Count, PeerId, type RoomId } from "../../protocol/Ids.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import { ReignRef } from "../../protocol/Reign.ts"
import { DetailedError } from "../node/DetailedError.ts"

/**
 * A room could not be placed.
 * - `away`: its runner or the storage did not answer within 2 s.
 * - `too-many-rooms`: its runner is full.
 * - `version`: this version of the game no longer opens rooms.
 * - `outdated`: the room has moved to a newer version of the game.
 * - `migration`: the room is stored, but cannot be migrated.
 * - `unloadable`: it is damaged, or does not fit the rules.
 * - `no-room`: the room does not exist, or the game rejects the options.
 * - `deleted`: the room has been deleted.
 * - `refused`: the game's rules have failed to open it.
 *
 * Players may see `detail`.
 */
export class PlacementError extends DetailedError<PlacementError>()("PlacementError", {
  reason: Schema.Literal(
    "away",
    "too-many-rooms",
    "version",
    "no-room",
    "outdated",
    "migration",
    "unloadable",
    "deleted",
    "refused"
  ),
  /** Why a migration has failed. It can quote hidden state, so it is for the log and the operator. */
  problem: Schema.optional(Schema.String)
}) {}

export const Placement = Schema.Struct({
  reign: ReignRef,
  standby: Schema.NullOr(PeerId),
  isOpen: Schema.Boolean,
  /** How many more rooms its runner can take. */
  free: Count
})
export type Placement = typeof Placement.Type

export interface RoomPlacementService {
  /** Where the room is, or would be, placed. Changes nothing. */
  readonly status: (room: RoomId) => Effect.Effect<Placement, PlacementError>
  /** Restores the room from the journal unless it is already open. */
  readonly attach: (room: RoomId) => Effect.Effect<Placement, PlacementError>
  /** Like `attach`, but creates the room if it does not exist. Null `options` means the game's defaults. */
  readonly open: (room: RoomId, options: RoomOptions | null) => Effect.Effect<Placement, PlacementError>
  /**
   * Opens a new room. Draws three random names and uses the one whose runner has the most free capacity (Mitzenmacher's
   * power of two choices).
   */
  readonly reserve: (options: RoomOptions | null) => Effect.Effect<RoomId, PlacementError>
  /** Ends the room and notifies its players. */
  readonly close: (room: RoomId) => Effect.Effect<Placement, PlacementError>
}

export class RoomPlacement extends Context.Tag("hostless/RoomPlacement")<RoomPlacement, RoomPlacementService>() {}
