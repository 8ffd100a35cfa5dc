/** How far a node believes the epochs that its peers report (see `EpochLimits`). */
import type { PeerId } from "../../../protocol/Ids.ts"
import { equals, type ReignRef } from "../../../protocol/Reign.ts"
import * as EpochLimits from "../EpochLimits.ts"
import type { Draft } from "./Draft.ts"

/** No honest peer is bound to this many higher reigns in a row. One that claims so is disconnected. */
const overruledMax = 16

/** Notes an epoch reported by a peer, capped at what is plausible. Later claims use a higher one. */
export const see = (draft: Draft, epoch: number): void =>
  draft.raise(Math.min(epoch, EpochLimits.wordMax(draft.state.accepted?.epoch ?? 0)))

/** Notes a reign that a peer has accepted. */
export const learn = (draft: Draft, from: PeerId, reign: ReignRef): void =>
  trustsEpoch(draft, from, reign) ? draft.raise(reign.epoch) : see(draft, reign.epoch)

/** A peer reports that it is bound to a higher reign. Returns whether to answer with a still higher one. */
export const shouldOutbid = (draft: Draft, from: PeerId): boolean => {
  const overruled = (draft.state.peers.get(from)?.overruled ?? 0) + 1
  draft.peer(from, { overruled })
  if (overruled <= overruledMax) return true
  draft.outputs.push({ _tag: "abandon", peer: from })
  draft.peer(from, { live: false })
  return false
}

/**
 * Whether to act on a reign that a peer reports. Its epoch must be plausible, unless another peer is already in that
 * reign, and the peer must not report new reigns faster than a real host would. While there is no host, each report
 * raises the plausible limit by a step, so a peer that insists is believed eventually. A host that reports being in
 * another reign counts as no host.
 */
export const trustsEpoch = (draft: Draft, from: PeerId, reign: ReignRef): boolean => {
  const { accepted, believed, peers } = draft.state
  if (reign.epoch <= (accepted?.epoch ?? 0)) return true
  const peer = peers.get(from)
  if (peer !== undefined && !equals(peer.reported, reign)) {
    // The generic cell rate algorithm (ITU-T I.371): when the next claim would be due if claims were evenly spaced.
    const dueAt = Math.max(draft.moment.now, peer.claimDueAt) + EpochLimits.claimEveryMs
    if (dueAt - draft.moment.now > EpochLimits.claimsAtOnce * EpochLimits.claimEveryMs) return false
    draft.peer(from, { claimDueAt: dueAt })
  }
  const most = EpochLimits.claimMax(believed)
  if (reign.epoch <= most) return true
  if (!draft.hostAlive || accepted?.host === from) draft.set({ believed: most })
  return [...peers].some(([id, { live, reported }]) => id !== from && live && equals(reported, reign))
}
