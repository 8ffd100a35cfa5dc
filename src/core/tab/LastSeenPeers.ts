/**
 * Keeps a returning tab from continuing an outdated match. The tab remembers which nodes were still there when it closed
 * or was frozen. Any of them may have played on, so it does not host until they are back, along with those that they are
 * waiting for in turn. The last node to leave waits for nobody, and the others follow it (Skeen, "Determining the Last
 * Process to Fail", 1985). Times are in milliseconds.
 */
import type { Card } from "../../protocol/Card.ts"
import type { PeerId } from "../../protocol/Ids.ts"

/** A linked node, or a tab in the directory. */
export interface Peer {
  /** Whether it is known to be running. */
  readonly isHeard: boolean
  readonly awaits: ReadonlyArray<PeerId>
  /** Set for a light client that waits for nobody. It cannot host, so any tab may continue in its place. */
  readonly vouches?: boolean
}

/** Stands for the nodes on a list that cannot be read. It never returns, so only a host or the player ends the wait. */
export const unknownPeer = "00000000-0000-0000-0000-000000000002" as PeerId

/** Events that were buffered during a freeze have been applied after this long, so later ones come from a live host. */
const bufferedMsMax = 1_000

/** Shorter pauses between two looks are normal. */
const pauseMsMin = 400

/** The same for a light client, which looks once a second. Light clients also need longer than this to take over. */
const lightPauseMs = 2_500

/** After a freeze, the directory lists tabs that have gone for up to this long. */
const staleCardsMs = 4_000

export class LastSeenPeers {
  /** Why the tab cannot be sure that its match is the newest, or null once it has played again. */
  away: "closed" | "frozen" | null = "closed"
  /** When the tab came back. */
  backAtMs: number
  /** How long it had been frozen then. */
  frozenForMs = 0
  /** The peers' timeout. After twice that long, they may have chosen another host and played on. Null for a light client. */
  suspectAfterMs: number | null = null
  private lookedAtMs: number | null = null

  constructor(private readonly self: PeerId, private expected: ReadonlyArray<PeerId>, nowMs: number) {
    this.backAtMs = nowMs
  }

  /** Notices a freeze. Call it regularly, and before `absent`. */
  look(nowMs: number): void {
    const pauseMs = nowMs - (this.lookedAtMs ?? nowMs)
    if (pauseMs >= (this.suspectAfterMs === null ? lightPauseMs : Math.max(pauseMsMin, 2 * this.suspectAfterMs))) {
      this.frozenForMs = this.away === null ? pauseMs : Math.max(pauseMs, this.frozenForMs)
      this.away ??= "frozen"
      this.backAtMs = nowMs
    }
    // The device's clock may have been set back.
    this.backAtMs = Math.min(this.backAtMs, nowMs)
    this.lookedAtMs = nowMs
  }

  /** The tab has been out of touch for so long that it knows no more than one that was closed. */
  cutOff(): void {
    this.away ??= "closed"
  }

  /** The whole party. An engine passes its `nodes`, and hears another replica only once it can sync with it. */
  peersOf(cards: ReadonlyArray<Card>, nodes: ReadonlyMap<PeerId, Peer> | null, nowMs: number): Map<PeerId, Peer> {
    const areStale = this.away !== null && this.frozenForMs >= lightPauseMs && nowMs - this.backAtMs < staleCardsMs
    const peers = new Map(nodes)
    for (const { awaits = [], id, isReady, role } of cards) {
      const isHeard = !areStale && (nodes === null || role !== "replica")
      if (!peers.has(id)) peers.set(id, { awaits, isHeard, vouches: isHeard && isReady === true })
    }
    return peers
  }

  /** The match has advanced under a host, with these peers linked. */
  played(peers: ReadonlyMap<PeerId, Peer>, nowMs: number): void {
    if (this.away === "frozen" && nowMs - this.backAtMs < Math.min(bufferedMsMax, this.frozenForMs)) return
    this.away = null
    this.expected = [...peers.keys()]
  }

  /** The nodes that this tab must wait for. */
  absent(peers: ReadonlyMap<PeerId, Peer>): ReadonlyArray<PeerId> {
    const missing = this.missing(peers)
    return missing.length > 0 && [...peers.values()].some(({ vouches }) => vouches) ? [] : missing
  }

  /** The nodes that may have played on, as far as this tab knows by itself. */
  missing(peers: ReadonlyMap<PeerId, Peer>): ReadonlyArray<PeerId> {
    if (this.away === null) return []
    const all = new Set(this.expected.flatMap((id) => [id, ...peers.get(id)?.awaits ?? []]))
    return [...all].filter((id) => id !== this.self && peers.get(id)?.isHeard !== true)
  }

  /** The nodes to wait for if the tab closed now. */
  record(peers: ReadonlyMap<PeerId, Peer>): ReadonlyArray<PeerId> {
    return [...new Set([...this.expected, ...peers.keys()])].sort()
  }
}
