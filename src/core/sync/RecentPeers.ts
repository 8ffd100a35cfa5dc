/** The peers with journals that a node has had lately. When it stops, any of them that has not left may play on. */
import type { PeerId } from "../../protocol/Ids.ts"
import { membersMax } from "../../protocol/ReignRef.ts"
import { setBounded } from "../BoundedMap.ts"

export interface RecentPeer {
  readonly peerId: PeerId
  readonly name: string
  /** Whether it stopped cleanly before this node did, so that its log is the older one. */
  readonly hasLeft: boolean
}

/** A peer that has been gone for this long is not worth a wait. */
const rememberedMs = 600_000
/** If two nodes stop within this time, either log may be the newer one. */
const togetherMs = 2_000

export class RecentPeers {
  private readonly peers = new Map<PeerId, RecentPeer & { readonly goneAtMs: number }>()

  up(peerId: PeerId, name: string): void {
    setBounded(this.peers, peerId, { peerId, name, hasLeft: false, goneAtMs: Infinity }, membersMax)
  }

  down(peerId: PeerId, hasLeft: boolean, nowMs: number): void {
    const peer = this.peers.get(peerId)
    if (peer !== undefined) this.peers.set(peerId, { ...peer, hasLeft, goneAtMs: nowMs })
  }

  /** Infinity unless its link has gone down. */
  goneAtMs(peerId: PeerId): number {
    return this.peers.get(peerId)?.goneAtMs ?? Infinity
  }

  list(nowMs: number): ReadonlyArray<RecentPeer> {
    return [...this.peers.values()].filter(({ goneAtMs }) => nowMs - goneAtMs < rememberedMs)
      .map(({ goneAtMs, hasLeft, name, peerId }) => ({
        peerId,
        name,
        hasLeft: hasLeft && nowMs - goneAtMs >= togetherMs
      }))
  }
}
