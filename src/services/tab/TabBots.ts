/** The bots that a replica runs for a tab that it serves. */
import type { SavedBot } from "../../protocol/Tunnel.ts"

/** A tab whose bots this node runs. */
export interface BotOwner {
  readonly found: ReadonlyArray<SavedBot>
  readonly save: (bots: ReadonlyArray<SavedBot>) => void
}

export interface TabBots {
  /** The bots are marked away, unless another node takes their seats within this time. */
  readonly stop: (withinMs: number) => void
}
