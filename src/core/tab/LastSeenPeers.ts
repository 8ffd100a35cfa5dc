/**
 * Keeps a returning tab from continuing an outdated match. The tab remembers which nodes were still there when it closed
 * or was frozen. Any of them may have played on, so it does not host until they are back, along with those that they are
 * waiting for in turn. The last node to leave waits for nobody, and the others follow it (Skeen, "Determining the Last
 * Process to Fail", 1985). Times are in milliseconds.
 */
import type { PeerId } from "../../protocol/Ids.ts"

/** A linked peer. */
export interface Peer {
  /** Whether its heartbeats are arriving. */
  readonly isHeard: boolean
  readonly awaits: ReadonlyArray<PeerId>
}

/** Events that were buffered during a freeze have been applied after this long, so later ones come from a live host. */
const bufferedMsMax = 1_000

/** Shorter pauses between two looks are normal. */
const pauseMsMin = 400

export class LastSeenPeers {
  /** Why the tab cannot be sure that its match is the newest, or null once it has played again. */
  away: "closed" | "frozen" | null = "closed"
  /** When the tab came back. */
  backAtMs: number
  /** How long it had been frozen then. */
  frozenForMs = 0
  /** The peers' timeout. After twice that long, they may have chosen another host and played on. */
  suspectAfterMs = Infinity
  private lookedAtMs: number | null = null
  private isDismissed = false

  constructor(private readonly self: PeerId, private expected: ReadonlyArray<PeerId>, nowMs: number) {
    this.backAtMs = nowMs
  }

  /** Notices a freeze. Call it several times a second, and before `absent`. */
  look(nowMs: number): void {
    const pauseMs = nowMs - (this.lookedAtMs ?? nowMs)
    if (pauseMs >= Math.max(pauseMsMin, 2 * this.suspectAfterMs)) {
      this.frozenForMs = this.away === null ? pauseMs : Math.max(pauseMs, this.frozenForMs)
      this.away ??= "frozen"
      this.backAtMs = nowMs
    }
    // The device's clock may have been set back.
    this.backAtMs = Math.min(this.backAtMs, nowMs)
    this.lookedAtMs = nowMs
  }

  /** The match has advanced under a host, with these peers linked. */
  played(peers: ReadonlyMap<PeerId, Peer>, nowMs: number): void {
    if (this.away === "frozen" && nowMs - this.backAtMs < Math.min(bufferedMsMax, this.frozenForMs)) return
    this.away = null
    this.isDismissed = false
    this.expected = [...peers.keys()]
  }

  /** The player has chosen to continue without the absent nodes. */
  dismiss(): void {
    this.isDismissed = this.away !== null
  }

  /** The nodes that this tab must wait for. */
  absent(peers: ReadonlyMap<PeerId, Peer>): ReadonlyArray<PeerId> {
    if (this.away === null || this.isDismissed) return []
    const all = new Set(this.expected.flatMap((id) => [id, ...peers.get(id)?.awaits ?? []]))
    return [...all].filter((id) => id !== this.self && peers.get(id)?.isHeard !== true)
  }

  /** The nodes to wait for if the tab closed now. */
  record(peers: ReadonlyMap<PeerId, Peer>): ReadonlyArray<PeerId> {
    return [...new Set([...this.expected, ...peers.keys()])].sort()
  }
}
