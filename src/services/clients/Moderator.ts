/**
 * The hash of this node's moderator secret. Its holder moderates the rooms of a cluster that this node starts. If it is
 * null (the default), those rooms have no moderator.
 */
import { Context } from "effect"
import type { TokenHash } from "../../protocol/Ids.ts"

export class Moderator extends Context.Reference<Moderator>()("hostless/Moderator", {
  defaultValue: (): TokenHash | null => null
}) {}
