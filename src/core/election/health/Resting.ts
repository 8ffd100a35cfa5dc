/**
 * All-to-all heartbeats grow quadratically with cluster size. In a large cluster, two followers that both hear their
 * host well drop to one heartbeat a second between them ("resting"), since play does not depend on that link.
 *
 * For example, B and C follow A and report `rests`. A falls silent. Within three heartbeats B notices and resumes the
 * full rate to C, and C does the same at the latest when it hears B. By the time A is suspected, B and C have heard
 * each other.
 */
import { equals } from "../../../protocol/Reign.ts"
import type { Linked, State, Watched } from "./State.ts"

/** With fewer peers, heartbeats are fewer packets than the game's own events. */
const peersMin = 6
/** A resting peer gets one in this many heartbeats. */
const restingEvery = 20
/** The number of heartbeat intervals after which the host, or a resting peer, counts as missed. */
const hostHeartbeats = 2.5
export const peerHeartbeats = 1.5 * restingEvery

/** Whether this node can do without frequent heartbeats from other followers. */
export const mayRest = <P extends Linked>(state: State<P>, now: number): boolean => {
  const { eventsBehind, leaving, options, peers, reign } = state
  const host = reign === null || peers.size < peersMin ? undefined : peers.get(reign.host)
  if (host === undefined || leaving || eventsBehind !== null) return false
  return isWell(state, host) && now - host.echoedAt < hostHeartbeats * options.beatEveryMs
}

const isWell = <P extends Linked>(state: State<P>, { leaving, peer, reign, suspect }: Watched<P>): boolean =>
  !suspect && !leaving && peer.via.length === 0 && equals(reign, state.reign)

/** Whether to offer rest to this peer, which requires that each has recently heard the other. */
export const offersRest = <P extends Linked>(state: State<P>, entry: Watched<P>, now: number): boolean =>
  isWell(state, entry) && entry.peer.peerId !== state.reign?.host
  && now - entry.heardNumberAt < peerHeartbeats * state.options.beatEveryMs
  && state.sent - entry.echoed < restingEvery + peerHeartbeats

/**
 * Whether a resting peer gets this heartbeat: either it is its turn, or it has not yet acknowledged the offer to rest.
 */
export const isDue = <P extends Linked>({ sent }: State<P>, { echoed, offeredSince }: Watched<P>): boolean =>
  sent % restingEvery === 0 || echoed < (offeredSince ?? Infinity)
