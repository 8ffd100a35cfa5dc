/** The replays that this node is showing. Each is a local room of its `GameClient`, so any scene can draw it. */
import { Context, type Effect } from "effect"
import type { Replay } from "../../core/diagnosis/replay/Replay.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { Showing, Steering } from "../../protocol/Showing.ts"

export interface ReplaysService {
  /**
   * Opens a replay, which plays while it has viewers. Opening a fifth closes the oldest. Newly opened pages go to the
   * `featured` replay.
   */
  readonly open: (replay: Pick<Replay, "segments">, as?: "featured") => Effect.Effect<Showing>
  /** Controls playback for all viewers. Returns null if the replay is not open. */
  readonly steer: (room: RoomId, steering: Steering) => Effect.Effect<Showing | null>
  readonly featured: Effect.Effect<RoomId | null>
}

export class Replays extends Context.Tag("hostless/Replays")<Replays, ReplaysService>() {}
