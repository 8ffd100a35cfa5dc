/**
 * Reports whether the medium that connects the nodes, such as a broker, is available. Ordinary network failures are
 * detected per peer, but a broker outage cuts every node off from every other. Until it ends, no peer is suspected and
 * no event is ordered, because a node that continued alone would play a game that the others never saw.
 */
import { Context, Effect } from "effect"

export interface MediumService {
  /** A human-readable description of the outage, or null if the medium is available. */
  readonly away: () => string | null
  /** Waits until the medium is available. */
  readonly there: Effect.Effect<void>
}

/** The default, for nodes that connect directly, is always available. */
export class Medium extends Context.Reference<Medium>()("hostless/Medium", {
  defaultValue: (): MediumService => ({ away: () => null, there: Effect.void })
}) {}
