/** Tracks the peers to which a runner or gateway has no working direct link, so that an operator can be told. */
import type { PeerId } from "../../protocol/Ids.ts"

/** Shorter cuts are not reported. Every link is missing for a moment when a process starts or pauses. */
const reportAfterMs = 1_500

/** A linked peer, or a runner in the registry. */
export interface Sighting {
  readonly peerId: PeerId
  readonly name: string
  /** Whether it is in the registry. Otherwise it is a gateway, or a runner that has not joined. */
  readonly isRunner: boolean
  /** The names of the nodes that relay its link, or null if it is not heard at all. Empty for a direct link. */
  readonly via: ReadonlyArray<string> | null
}

export interface Cut extends Omit<Sighting, "via"> {
  /** The names of the nodes that relay the link. Empty if there is no route. */
  readonly via: ReadonlyArray<string>
  /** When the direct link stopped working, in milliseconds since 1970. */
  readonly sinceMs: number
}

export interface CutChange {
  /**
   * - `cut`: the cut has begun, or a route around it was found or lost.
   * - `healed`: the direct link works again.
   * - `gone`: the peer has no link and is not in the registry.
   */
  readonly _tag: "cut" | "healed" | "gone"
  readonly cut: Cut
}

export class Cuts {
  private readonly open = new Map<PeerId, { cut: Cut; readonly dueMs: number; isReported: boolean }>()

  get all(): ReadonlyArray<Cut> {
    return [...this.open.values()].flatMap(({ cut, isReported }) => isReported ? [cut] : [])
  }

  /** Compares the peers with those of the last call. `nowMs` is monotonic. */
  look(peers: ReadonlyArray<Sighting>, nowMs: number, wallMs: number): ReadonlyArray<CutChange> {
    const changes: Array<CutChange> = []
    for (const [peerId, { cut, isReported }] of this.open) {
      const peer = peers.find((one) => one.peerId === peerId)
      if (peer !== undefined && peer.via?.length !== 0) continue
      this.open.delete(peerId)
      if (isReported) changes.push({ _tag: peer === undefined ? "gone" : "healed", cut })
    }
    for (const peer of peers.filter(({ via }) => via?.length !== 0)) {
      const via = peer.via ?? []
      const entry = this.open.get(peer.peerId) ??
        { cut: { ...peer, via, sinceMs: wallMs }, dueMs: nowMs + reportAfterMs, isReported: false }
      this.open.set(peer.peerId, entry)
      const isNews = entry.isReported ? (via.length === 0) !== (entry.cut.via.length === 0) : nowMs >= entry.dueMs
      entry.cut = { ...entry.cut, via, isRunner: entry.cut.isRunner || peer.isRunner }
      entry.isReported ||= isNews
      if (isNews) changes.push({ _tag: "cut", cut: entry.cut })
    }
    return changes
  }
}
