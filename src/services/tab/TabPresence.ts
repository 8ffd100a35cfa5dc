/** Reports the state of the browser tab in which this node runs. */
import { Context } from "effect"
import type { TabState } from "../../protocol/Heartbeat.ts"

/** The default, for a node that does not run in a tab, returns null. */
export class TabPresence extends Context.Reference<TabPresence>()("hostless/TabPresence", {
  defaultValue: (): () => TabState | null => () => null
}) {}
