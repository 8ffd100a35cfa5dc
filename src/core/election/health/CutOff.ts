/**
 * Detects that this node has probably lost its own network. On the internet, players rarely fail together, so if two or more
 * peers fall silent at once and none is left, the fault is likely here: a change from Wi-Fi to mobile data, for example.
 * The others play on meanwhile, and anything that this node played alone would be undone, so it waits.
 *
 * With a single peer there is no telling which end has failed, and nobody waits. Times are in milliseconds.
 */
import type { Linked, State } from "./State.ts"

/** How long a node that is cut off waits, counted from the last heartbeat that it heard. */
export const waitMs = 5_000
/** Peers whose last heartbeats arrived within this time of each other fell silent together. */
const togetherMs = 1_000

/** Starts the wait if this node is cut off. Call it whenever a peer has been suspected. */
export const look = <P extends Linked>(state: State<P>): void => {
  const { options, peers } = state
  const all = [...peers.values()].filter(({ leaving }) => !leaving)
  if (options.isInternet !== true || all.length < 2 || !all.every(({ suspect }) => suspect)) return
  const [last, before] = all.map(({ heardAt }) => heardAt).sort((a, b) => b - a) as [number, number]
  if (last - before < togetherMs) state.cutOffUntil = last + waitMs
}
