/**
 * Beats of all to all grow with the square of a cluster's size. In a large one, two followers that both hear their host well leave each
 * other alone, but for a beat a second: play does not depend on them then.
 *
 * B and C follow A, and say so (`rests`). A falls silent. Within three beats B misses A, stops resting, and beats to C as often as ever;
 * C does too, at the latest when it hears that. By the time A is suspected, B and C have heard each other.
 */
import { equals } from "../../protocol/Reign.ts"
import type { Linked, State, Watched } from "./State.ts"

/** With fewer peers, all beats together are fewer packets than the game's events. */
const peersMin = 6
/** Of so many beats, one is sent to a peer at rest. */
const restingEvery = 20
/** After so many beats' time the host is missed, and so is a peer at rest. */
const hostBeats = 2.5
const peerBeats = 1.5 * restingEvery

/** Whether this node has nothing to ask of other followers. */
export const mayRest = <P extends Linked>(state: State<P>, now: number): boolean => {
  const { eventsBehind, leaving, options, peers, reign } = state
  const host = reign === null || peers.size < peersMin ? undefined : peers.get(reign.host)
  if (host === undefined || leaving || eventsBehind !== null) return false
  return isWell(state, host) && now - host.echoedAt < hostBeats * options.beatEveryMs
}

const isWell = <P extends Linked>(state: State<P>, { leaving, peer, reign, suspect }: Watched<P>): boolean =>
  !suspect && !leaving && peer.via.length === 0 && equals(reign, state.reign)

/** Whether a node that may rest says so to this peer: each has heard the other of late. */
export const offersRest = <P extends Linked>(state: State<P>, entry: Watched<P>, now: number): boolean =>
  isWell(state, entry) && entry.peer.peerId !== state.reign?.host
  && now - entry.heardNumberAt < peerBeats * state.options.beatEveryMs
  && state.sent - entry.echoed < restingEvery + peerBeats

/** Whether a peer at rest gets this beat: it is its turn, or the peer does not know yet that it need not wait for any. */
export const isDue = <P extends Linked>({ sent }: State<P>, { echoed, offeredSince }: Watched<P>): boolean =>
  sent % restingEvery === 0 || echoed < (offeredSince ?? Infinity)
