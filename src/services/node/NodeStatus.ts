/** The data behind `GET /api/status`, for programs that embed a node. */
import { Context, type Effect } from "effect"
import type { RoomList } from "../../protocol/RoomList.ts"
import type { Status } from "../../protocol/Status.ts"

export class NodeStatus extends Context.Tag("hostless/NodeStatus")<
  NodeStatus,
  {
    readonly status: Effect.Effect<Status>
    /** On a runner or gateway: why it is not ready for players, or null if it is. Much cheaper than `status`. */
    readonly notReady?: Effect.Effect<string | null>
    /** On a runner or gateway: the open rooms of all runners. */
    readonly rooms?: Effect.Effect<RoomList>
  }
>() {}
