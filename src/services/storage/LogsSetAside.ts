/** The Raft logs that a node of a committed game has set aside, because no migration connects their versions with its own. */
import { Context, Effect } from "effect"
import type { StoredRoom } from "../../protocol/Operation.ts"

/** Reads their rooms. A node without a data directory has none. */
export class LogsSetAside extends Context.Reference<LogsSetAside>()("hostless/LogsSetAside", {
  defaultValue: (): Effect.Effect<ReadonlyArray<StoredRoom>> => Effect.succeed([])
}) {}
