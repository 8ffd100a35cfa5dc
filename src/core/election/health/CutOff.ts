/**
 * Detects that the others are probably playing on without this node. Anything that it played alone would be undone, so it
 * waits. Times are in milliseconds.
 *
 * - On the internet, players rarely fail together. If two or more peers fall silent at once and none is left, the fault is
 *   likely here: a change from Wi-Fi to mobile data, for example. With a single peer there is no telling, and nobody waits.
 * - A peer whose last heartbeats came late (see `Congestion`) is more likely stuck behind a narrow link than dead.
 */
import type { PeerId } from "../../../protocol/Ids.ts"
import type { Linked, State } from "./State.ts"

/** How long a node that is cut off waits, counted from the last heartbeat that it heard. */
export const waitMs = 5_000
/** Peers whose last heartbeats arrived within this time of each other fell silent together. */
const togetherMs = 1_000
/**
 * The wait for peers behind a congested link. It outlasts a dropped link and the handshake of the next. If there are
 * several, the narrow link is this node's own, and they are unlikely to have died as well.
 */
const stuckMs = { one: 20_000, several: 120_000 }

/** Starts the wait if this node is cut off. Call it whenever a peer has been suspected. */
export const look = <P extends Linked>(state: State<P>): void => {
  const { options, peers } = state
  const all = [...peers.values()].filter(({ leaving }) => !leaving)
  if (options.isInternet !== true || all.length < 2 || !all.every(({ suspect }) => suspect)) return
  const [last, before] = all.map(({ heardAt }) => heardAt).sort((a, b) => b - a) as [number, number]
  if (last - before < togetherMs) state.cutOffUntil = last + waitMs
}

/** How much longer this node should wait before it plays alone. */
export const remainingMs = <P extends Linked>({ congestion, cutOffUntil }: State<P>, now: number): number => {
  const paths = [...congestion?.values() ?? []].filter((one) => one.isFaltering && now - one.heardAt < stuckMs.several)
  const forMs = paths.length > 1 ? stuckMs.several : paths[0]?.isCongested ? stuckMs.one : waitMs
  return Math.max(now, cutOffUntil, ...paths.map(({ heardAt }) => heardAt + forMs)) - now
}

/** Forgets the path to a peer that has left, and those to unlinked peers for which this node does not wait. */
export const forget = <P extends Linked>({ congestion, lookedAt, peers }: State<P>, left: PeerId | null): void =>
  congestion?.forEach(({ heardAt, isFaltering }, peerId) => {
    const isAwaited = isFaltering && lookedAt - heardAt < stuckMs.several
    if (peerId === left || !(isAwaited || peers.has(peerId))) congestion.delete(peerId)
  })
