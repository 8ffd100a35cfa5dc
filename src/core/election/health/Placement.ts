/**
 * Decides when a host hands over to a follower that is better placed in the network. The measure is the longest round trip
 * from the host to any member, which is what the unluckiest player feels. A handover pauses the game, so the gain must be
 * large and must last. Times are monotonic milliseconds.
 */
import type { Reach } from "../../../protocol/Heartbeat.ts"
import type { PeerId } from "../../../protocol/Ids.ts"

/** A follower must cut the longest round trip by both this fraction and this time. */
const gainShareMin = 0.25
const gainMsMin = 30
/** How long it must do so without interruption. */
const steadyMs = 10_000
/** The pause after an offer, so that a follower that fails to take over cannot keep stalling the game. */
const offerAgainMs = 60_000

/** A follower that lacks a link to some member would only seem closer. */
const isClearlyBetter = (follower: Reach, host: Reach): boolean =>
  follower.peers >= host.peers && host.worstMs - follower.worstMs >= Math.max(gainMsMin, gainShareMin * host.worstMs)

export class Placement {
  /** Since when each follower has been clearly better. */
  private betterSinceMs: ReadonlyMap<PeerId, number> = new Map()
  private offeredAtMs = -Infinity

  /**
   * Returns the follower to hand over to now, or null. Call it regularly with the followers that could host. `own` is null
   * while this node does not host, or is on a LAN.
   */
  next(own: Reach | null, followers: ReadonlyMap<PeerId, Reach>, nowMs: number): PeerId | null {
    const better = own === null ? [] : [...followers].filter(([, reach]) => isClearlyBetter(reach, own))
    this.betterSinceMs = new Map(better.map(([peerId]) => [peerId, this.betterSinceMs.get(peerId) ?? nowMs]))
    const [best] = better.filter(([peerId]) => nowMs - this.betterSinceMs.get(peerId)! >= steadyMs)
      .sort(([, a], [, b]) => a.worstMs - b.worstMs)
    if (best === undefined || nowMs - this.offeredAtMs < offerAgainMs) return null
    this.offeredAtMs = nowMs
    return best[0]
  }
}
