/** The data behind `GET /api/status`, for programs that embed a node. */
import { Context, type Effect } from "effect"
import type { Status } from "../protocol/Status.ts"

export class NodeStatus extends Context.Tag("hostless/NodeStatus")<
  NodeStatus,
  { readonly status: Effect.Effect<Status> }
>() {}
