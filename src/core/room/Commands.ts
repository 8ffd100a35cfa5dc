/** What a rule can ask of its room. The room carries it out once the event has been applied. */
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { SeatId, TokenHash } from "../../protocol/Ids.ts"
import type { RoomOptions } from "../../protocol/Match.ts"

export type Command =
  | { readonly _tag: "emit"; readonly effect: unknown }
  | { readonly _tag: "announce"; readonly event: unknown; readonly to: SeatId | undefined }
  | { readonly _tag: "remove"; readonly seat: SeatId }
  | { readonly _tag: "resign"; readonly seat: SeatId }
  /** The match no longer waits for this player. */
  | { readonly _tag: "finish"; readonly seat: SeatId }
  /** The rules have ended the match. A player whom an earlier command takes out has forfeited it. */
  | { readonly _tag: "end" }
  /** Also takes away the seat that this hash names. */
  | { readonly _tag: "ban"; readonly hash: TokenHash }
  /** The rules have read a spectator's account, so an erasure has to find the room. */
  | { readonly _tag: "mention"; readonly account: string }
  | { readonly _tag: "lock"; readonly on: boolean }
  | { readonly _tag: "close" }
  | { readonly _tag: "options"; readonly options: RoomOptions }
  /** The seats of `ifReady` take part only if they are still ready by then. */
  | { readonly _tag: "start"; readonly seats: ReadonlyArray<SeatId>; readonly ifReady?: ReadonlyArray<SeatId> }
  /** A turn has begun. It takes effect at once, because the next move may be late. */
  | { readonly _tag: "turn" }
  /** Moves the room's deadline to the first timer. It takes effect at once, because the next rule needs it. */
  | { readonly _tag: "alarm"; readonly atMs: number | null }
  /** Only the rules in `src/upgrade` ask for this. */
  | { readonly _tag: "change"; readonly of: (room: RoomState) => RoomState }

export const noCommands: ReadonlyArray<never> = []
