import { Context } from "effect"
import type { PeerId } from "../../../protocol/Ids.ts"

/** The absent nodes that this node is waiting for. Its heartbeats name them. */
export class Awaited extends Context.Reference<Awaited>()("hostless/Awaited", {
  defaultValue: (): () => ReadonlyArray<PeerId> => () => []
}) {}
