/**
 * Events that do not come, though their host beats: on some ways large packets vanish, and a stream waits for one of them with all
 * that was said after it. Whoever is behind its host and has got nothing for `stalledAfterMs` is stalled, and its beats say so.
 *
 * A link that brings nothing, though its peer is heard, is made anew, and given up where that takes too long: a new one would be up by
 * then if large packets passed (`protocol/Handshake`). So that there is something to come, all say every now and then that they are here.
 */
import { equals } from "../../protocol/Reign.ts"
import { isAtRest, type Linked, type Output, type Sight, type State } from "./State.ts"

/** After these shares of `stalledAfterMs` a link that brings nothing is made anew, and given up. */
const renewShare = 0.5
const abandonShare = 1.5
/** Every so many beats a node says over its links that it is here. */
const hereEvery = 5

export const look = <P extends Linked>(state: State<P>, sight: Sight): ReadonlyArray<Output<P>> => [
  ...lookAtOwn(state, sight),
  ...lookAtLinks(state, sight)
]

/** Whether this node gets its host's events. */
const lookAtOwn = <P extends Linked>(state: State<P>, { held, now }: Sight): ReadonlyArray<Output<P>> => {
  const { eventsBehind, options, peers, reign } = state
  const host = reign === null ? undefined : peers.get(reign.host)
  const missing = host === undefined || host.suspect || !equals(host.reign, reign) ? 0 : host.held - held
  if (missing <= 0 || held !== state.held) state.fedAt = now
  state.held = held
  const behind = now - state.fedAt >= options.stalledAfterMs ? missing : null
  state.eventsBehind = behind
  return (behind === null) === (eventsBehind === null) ? [] : [{ _tag: "stalled", peerId: null, behind }]
}

const lookAtLinks = <P extends Linked>(state: State<P>, { now, streamed }: Sight): ReadonlyArray<Output<P>> => {
  const { lookedAt, options: { stalledAfterMs, suspectAfterMs }, peers, sent } = state
  const outputs: Array<Output<P>> = []
  for (const [peerId, entry] of peers) {
    if (sent % hereEvery === 0 && !isAtRest(entry)) outputs.push({ _tag: "here", peerId })
    const bytes = streamed(peerId)
    // Where nothing is counted, nothing is known; nor of who is not heard at all.
    const isHeard = bytes > 0 && now - entry.heardAt < suspectAfterMs
    if (bytes !== entry.streamed || !isHeard || entry.suspect) entry.streamedAt = now
    entry.streamed = bytes
    const isLate = (at: number): boolean => at - entry.streamedAt >= stalledAfterMs * renewShare
    if (now - entry.streamedAt >= stalledAfterMs * abandonShare) outputs.push({ _tag: "abandon", peerId })
    else if (isLate(now) && !isLate(lookedAt)) outputs.push({ _tag: "renew", peerId })
  }
  return outputs
}
