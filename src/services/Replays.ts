/** Replays that this node shows. Each is a room of its `GameClient`, and of no other node's: every scene can draw it. */
import { Context, type Effect } from "effect"
import type { Replay } from "../core/replay/Replay.ts"
import type { RoomId } from "../protocol/Ids.ts"
import type { Showing, Steering } from "../protocol/Showing.ts"

export interface ReplaysService {
  /** It plays while somebody watches. Of more than four the oldest ends. `featured`: pages that are opened go there. */
  readonly open: (replay: Pick<Replay, "segments">, as?: "featured") => Effect.Effect<Showing>
  /** For all who watch it. Null: there is no such one, or not any more. */
  readonly steer: (room: RoomId, steering: Steering) => Effect.Effect<Showing | null>
  readonly featured: Effect.Effect<RoomId | null>
}

export class Replays extends Context.Tag("hostless/Replays")<Replays, ReplaysService>() {}
