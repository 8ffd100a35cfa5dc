/** Lets the development tools see what happens inside a rule. In production there is no watcher. */
import type { Copied } from "./Pass.ts"

export interface Watcher {
  /** The pass after a rule has copied these objects into the twin of the `state` or the `lobby`. */
  readonly settled: (name: string, twin: unknown, copied: ReadonlyArray<Copied>) => void
  /** A rule that runs on a twin has thrown. */
  readonly threw: (thrown: unknown) => void
  /** The rule has drawn from the room's generator. */
  readonly drew: () => void
}

interface RuleWatch {
  watcher: Watcher | null
}

/** A registered symbol, because a game's bundle may contain its own copy of this module. */
const key: unique symbol = Symbol.for("hostless/RuleWatch")

export const ruleWatch: RuleWatch = (globalThis as { [key]?: RuleWatch })[key] ??= { watcher: null }
