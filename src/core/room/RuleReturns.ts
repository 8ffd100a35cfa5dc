/**
 * A rule may change the objects that it has created until it returns, and never afterwards. This count lets a cache that
 * was filled during a rule notice that moment. Only differences matter, so all nodes of a process can share it.
 */

/** A registered symbol, because a game's bundle may contain its own copy of this module. */
const key: unique symbol = Symbol.for("hostless/RuleReturns")

export const ruleReturns: { count: number } = (globalThis as { [key]?: { count: number } })[key] ??= { count: 0 }
