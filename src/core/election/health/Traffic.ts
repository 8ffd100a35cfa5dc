/**
 * Lets the events and acknowledgements of real-time play stand in for most heartbeats.
 *
 * A node that has received data from a peer in each recent interval reports `flows`. While both do, they send only every
 * fourth heartbeat. One lost packet stalls a stream, so a single empty interval restores the full rate, and the next
 * heartbeat restores the peer's.
 */
import type { Linked, Sight, State, Watched } from "./State.ts"

/** A lossy path rarely delivers in this many consecutive intervals. */
const steadyLooks = 20
const sparseEvery = 4

export const isSteady = <P extends Linked>({ fedLooks = 0 }: Watched<P>): boolean => fedLooks >= steadyLooks

export const isMutual = <P extends Linked>(entry: Watched<P>): boolean => entry.flows === true && isSteady(entry)

/** When a stream stops, the full rate must be back before the timeout. */
const maySkip = <P extends Linked>({ countsTraffic, options }: State<P>): boolean =>
  countsTraffic === true && options.suspectAfterMs > sparseEvery * options.beatEveryMs

/** Call on each tick, before `Stalled.look`. Data counts from the start of its interval, so no suspicion comes later. */
export const look = <P extends Linked>(state: State<P>, entry: Watched<P>, { streamed }: Sight): void => {
  const { fedLooks = 0, peer, suspect } = entry
  const isFed = maySkip(state) && !suspect && streamed(peer.peerId) > entry.streamed
  entry.fedLooks = isFed && state.isPatient !== true && peer.via.length === 0 ? fedLooks + 1 : 0
  if (!isMutual(entry)) return
  entry.heardAt = Math.max(entry.heardAt, state.lookedAt)
  entry.echoedAt = Math.max(entry.echoedAt, state.lookedAt)
}

/** Whether the peer can do without this heartbeat. It counts traffic only once it has heard this node's report. */
export const replacesHeartbeat = <P extends Linked>({ leaving, sent }: State<P>, entry: Watched<P>): boolean => {
  const firstReport = sent - ((entry.fedLooks ?? 0) - steadyLooks)
  return isMutual(entry) && entry.echoed >= firstReport && !leaving && sent % sparseEvery !== 0
}
