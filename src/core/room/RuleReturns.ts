/**
 * A rule may change the objects that it has created until it returns, and never afterwards. Only a twin changes again in later
 * rules. This lets a cache that was filled during a rule notice both. All nodes of a process can share it.
 */

interface RuleReturns {
  /** Only differences matter. */
  count: number
  /** Set while a rule runs on a twin. It searches the whole state. */
  isInTwin: ((object: object) => boolean) | null
}

/** A registered symbol, because a game's bundle may contain its own copy of this module. */
const key: unique symbol = Symbol.for("hostless/RuleReturns")

export const ruleReturns: RuleReturns = (globalThis as { [key]?: RuleReturns })[key] ??= { count: 0, isInTwin: null }
