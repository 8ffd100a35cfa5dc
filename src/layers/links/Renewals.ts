/** Asks for links to be dialled again. The old link stays up until the new one replaces it. */
import type { Effect } from "effect"
import type { PeerId } from "../../protocol/Ids.ts"
import { Subscribers } from "../queues/Subscribers.ts"
import type { LinkTable } from "./LinkTable.ts"

export class Renewals {
  private readonly subscribers: Subscribers<PeerId>

  constructor(private readonly table: LinkTable, bufferedMax: number) {
    this.subscribers = new Subscribers("renewed links", bufferedMax, "sliding")
  }

  watch(observer: (peerId: PeerId) => Effect.Effect<unknown>) {
    return this.subscribers.watch(() => [], observer)
  }

  /** Renews a relayed link, or a direct one that this node dialled and that is not repairing itself. */
  renew(peerId: PeerId): void {
    const link = this.table.links.get(peerId)
    if (link === undefined) return
    if (link.via.length > 0) this.subscribers.publish(peerId)
    else if (link.role === "dialer" && link.wire.isHealing?.() !== true) this.makeStale(peerId)
  }

  /** Renews every link that uses a local address that has gone, which only this node can know. */
  moved(isOwn: (address: string) => boolean): void {
    for (const [peerId, { wire: { ends } }] of this.table.links) {
      if (ends !== null && !isOwn(ends.here)) this.makeStale(peerId)
    }
  }

  private makeStale(peerId: PeerId): void {
    if (this.table.stale.has(peerId)) return
    this.table.stale.add(peerId)
    this.subscribers.publish(peerId)
  }
}
