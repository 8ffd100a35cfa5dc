/**
 * Detects when events stop arriving although heartbeats still do. Some routes drop large packets, which blocks a stream
 * behind the lost one. A node that is behind its host and has received nothing for `stalledAfterMs` is stalled, and
 * reports that in its heartbeats.
 *
 * A link that delivers nothing while its peer is still heard is redialled, and closed if that takes too long: a new
 * link would be up by then if large packets got through (`protocol/Handshake`). Nodes send keepalives, so a healthy
 * link is never idle.
 */
import { equals } from "../../../protocol/Reign.ts"
import { isAtRest, type Linked, type Output, type Sight, type State } from "./State.ts"
import * as Traffic from "./Traffic.ts"

/** The multiples of `stalledAfterMs` after which an idle link is redialled and closed. */
const renewShare = 0.5
const abandonShare = 1.5
/**
 * On a long path, a packet that is lost twice holds up its stream for a few round trips and a retransmission timeout,
 * which in WebRTC can be a second.
 */
const resentTrips = 3
const retransmitMs = 1_000
/** How much longer than on a LAN a stream may stall before its link is replaced. It is closed after twice that. */
export const resentMs = (allowanceMs: number): number =>
  allowanceMs === 0 ? 0 : retransmitMs + resentTrips * allowanceMs
/** A keepalive is sent over each link once per this many heartbeats. */
const hereEvery = 5
/** This much between two looks is more than keepalives: a snapshot is arriving over a narrow link. */
const bulkBytes = 1_000

export const look = <P extends Linked>(state: State<P>, sight: Sight): ReadonlyArray<Output<P>> => [
  ...lookAtOwn(state, sight),
  ...lookAtLinks(state, sight)
]

/** Checks whether this node is receiving its host's events. */
const lookAtOwn = <P extends Linked>(state: State<P>, { held, now, streamed }: Sight): ReadonlyArray<Output<P>> => {
  const { eventsBehind, options, peers, reign } = state
  const host = reign === null ? undefined : peers.get(reign.host)
  const missing = host === undefined || host.suspect || !equals(host.reign, reign) ? 0 : host.held - held
  const isReceiving = missing > 0 && streamed(reign!.host) - host!.streamed >= bulkBytes
  // A restarted node may hear its host before its first look.
  if (missing <= 0 || isReceiving || held !== state.held || state.fedAt === -Infinity) state.fedAt = now
  state.held = held
  const behind = now - state.fedAt >= options.stalledAfterMs ? missing : null
  state.eventsBehind = behind
  return (behind === null) === (eventsBehind === null) ? [] : [{ _tag: "stalled", peerId: null, behind }]
}

const lookAtLinks = <P extends Linked>(state: State<P>, { now, streamed }: Sight): ReadonlyArray<Output<P>> => {
  const { lookedAt, options: { stalledAfterMs, suspectAfterMs }, peers, sent } = state
  const outputs: Array<Output<P>> = []
  for (const [peerId, entry] of peers) {
    const isExcused = isAtRest(entry) || Traffic.isMutual(entry) || (state.countsTraffic && state.isPatient)
    if (sent % hereEvery === 0 && !isExcused) outputs.push({ _tag: "here", peerId })
    const bytes = streamed(peerId)
    // Draw no conclusion if the transport counts no bytes or the peer is not heard at all.
    const isHeard = bytes > 0 && now - entry.heardAt < suspectAfterMs
    if (bytes !== entry.streamed || !isHeard || entry.suspect) entry.streamedAt = now
    entry.streamed = bytes
    const extraMs = resentMs(entry.slackMs)
    const isLate = (at: number): boolean => at - entry.streamedAt >= stalledAfterMs * renewShare + extraMs
    if (now - entry.streamedAt >= stalledAfterMs * abandonShare + 2 * extraMs) {
      outputs.push({ _tag: "abandon", peerId })
    } else if (isLate(now) && !isLate(lookedAt)) outputs.push({ _tag: "renew", peerId })
  }
  return outputs
}
