/** What a storage records about the rules that have opened a committed log. All related rules share one log. */
import type { RulesId } from "../../../protocol/RulesId.ts"

export interface LogUse extends Pick<RulesId, "oldest" | "version"> {
  /** The highest version so far. Format 1 of `group.json` requires it. The other fields describe the latest rules. */
  readonly highest: number
}

/** Earlier releases had one log for each version. */
export const onlyBy = (version: number): LogUse => ({ version, oldest: version, highest: version })

export const openedBy = ({ oldest, version }: RulesId, before: LogUse | undefined): LogUse => (
  { version, oldest, highest: Math.max(version, before?.highest ?? 0) }
)
