/** Finds rooms for a node's or gateway's clients. Each call waits for as long as there is no host. */
import { Context, type Effect, type Scope } from "effect"
import type { RoomId, SeatToken } from "../protocol/Ids.ts"
import type { RoomOptions } from "../protocol/Match.ts"
import type { PlacementError } from "./RoomPlacement.ts"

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
  /** Opens the room unless it exists. `options` must be valid. */
  readonly open: (room: RoomId, options: RoomOptions) => Effect.Effect<void, PlacementError>
  /** Keeps a room without players in existence until the scope closes, so that its code stays valid. */
  readonly keepOpen: (room: RoomId) => Effect.Effect<void, never, Scope.Scope>
}

export class RoomFinder extends Context.Tag("hostless/RoomFinder")<RoomFinder, RoomFinderService>() {}
