/** Following a host, checking that it is alive, and losing it. */
import { compare, ref, type Reign, type ReignCause } from "../../../protocol/Reign.ts"
import { elect, withdraw } from "./Claiming.ts"
import type { Draft } from "./Draft.ts"
import { type Grounds, isLive, livePeers } from "./State.ts"

export const follow = (draft: Draft, reign: Reign, grounds: Grounds): void => {
  withdraw(draft)
  draft.accept(reign, grounds)
  const { host } = reign
  const doubted = !isLive(draft.state, host)
  draft.peer(host, { live: true, reported: ref(reign) })
  draft.enter({ _tag: "following" }, null)
  for (const name of ["repeat", "probe", "preempt"] as const) draft.outputs.push({ _tag: "cancel", name })
  draft.send(host, { _tag: "accepted", reign: ref(reign) })
  if (!draft.state.peers.has(host)) lose(draft, draft.state.lossCause)
  // The host has just spoken, but it was already suspected, so the detector will not report it again if it falls silent.
  else if (doubted) probeHost(draft)
}

/** Follows the accepted host again if it is live and has not given up its reign. Returns whether it did. */
export const rejoin = (draft: Draft): boolean => {
  const { accepted, peers, self } = draft.state
  if (accepted === null || accepted.host === self || draft.state.void) return false
  const host = peers.get(accepted.host)
  if (host?.live !== true || (host.reported !== null && compare(host.reported, accepted) > 0)) return false
  follow(draft, accepted, draft.state)
  return true
}

/**
 * The host is gone: accepts the pending claim if there is one, or else starts an election. A higher live node gets a
 * head start, since it will claim by itself; ELECTION is sent only if it does not. The textbook algorithm asks all
 * higher nodes at once, including the lost host.
 */
export const lose = (draft: Draft, cause: ReignCause): void => {
  draft.set({ lossCause: cause, askers: new Set() })
  const { accepted, options, pending, self } = draft.state
  if (pending !== null) follow(draft, pending.reign, pending)
  else if (options.textbook === true) elect(draft, new Set(livePeers(draft.state)).add(accepted?.host ?? self))
  else if (draft.moment.isEntitled !== true && livePeers(draft.state).some((id) => id > self)) {
    draft.enter({ _tag: "awaiting" }, draft.timeoutMs("headStartMs"))
  } else elect(draft)
}

/** Probes the host. Its answer, or its silence, decides a pending claim. */
export const probeHost = (draft: Draft): void => {
  const { accepted } = draft.state
  if (accepted === null) return
  draft.set({ nonce: draft.state.nonce + 1 })
  draft.send(accepted.host, { _tag: "probe", nonce: draft.state.nonce })
  draft.outputs.push({ _tag: "timer", name: "probe", ms: draft.timeoutMs("probeMs", [accepted.host]) })
}
