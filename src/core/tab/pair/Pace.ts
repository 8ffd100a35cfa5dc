/**
 * Tells whether a partner holds everybody up. The host waits for its partner, so a slow one never falls behind: it only
 * acknowledges each batch later than the other followers do. So they race, again and again, to hold what is ordered now.
 */
import type { PeerId } from "../../../protocol/Ids.ts"

/** A partner loses a race if it needs this much longer than another follower. */
const marginMs = 100
/** It is slow once its lost races have lasted this much longer than the others. */
const deficitMsMax = 1_500
/** How long a slow partner is invited only if nobody else can be. */
const avoidedMs = 60_000

interface Race {
  readonly atMs: number
  readonly partner: () => boolean
  readonly rivals: ReadonlyArray<() => boolean>
  beatenAtMs: number | null
}

export class Pace {
  private race: Race | null = null
  private deficitMs = 0
  private lookedAtMs = 0
  private readonly slowAtMs = new Map<PeerId, number>()

  /** `slackMs` widens the margin. */
  constructor(private readonly slackMs: number) {}

  /** Call it for each new partner. */
  reset(): void {
    this.race = null
    this.deficitMs = 0
  }

  /** `mark` returns a function that tells whether the follower holds everything that is ordered now. */
  isSlow(
    partner: PeerId,
    candidates: ReadonlyArray<PeerId>,
    mark: (peer: PeerId) => () => boolean,
    nowMs: number
  ): boolean {
    const { race } = this
    if (race === null || race.partner()) {
      const rivals = this.rested(candidates, nowMs).filter((peer) => peer !== partner).map(mark)
      this.race = rivals.length > 0 ? { atMs: nowMs, partner: mark(partner), rivals, beatenAtMs: null } : null
      if (race !== null) {
        this.deficitMs = Math.max(0, this.deficitMs + (this.isLost(race) ? 1 : -1) * (nowMs - race.atMs))
      }
    } else if (race.rivals.some((isDone) => isDone())) race.beatenAtMs ??= nowMs
    this.lookedAtMs = nowMs
    if (this.deficitMs < deficitMsMax) return false
    this.slowAtMs.set(partner, nowMs)
    return true
  }

  /** The candidates that have not been slow partners lately. */
  rested(candidates: ReadonlyArray<PeerId>, nowMs: number): ReadonlyArray<PeerId> {
    for (const [peer, atMs] of this.slowAtMs) if (nowMs - atMs >= avoidedMs) this.slowAtMs.delete(peer)
    return candidates.filter((peer) => !this.slowAtMs.has(peer))
  }

  /** Counts only up to the last look at which the partner was still behind. */
  private isLost({ beatenAtMs }: Race): boolean {
    return beatenAtMs !== null && this.lookedAtMs - beatenAtMs >= marginMs + this.slackMs
  }
}
