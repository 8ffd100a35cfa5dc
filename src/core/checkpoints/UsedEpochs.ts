/**
 * Estimates the highest epoch that a match has used. Light clients take no part in elections, and a host may die before
 * any checkpoint shows its epoch. If the party continued in a lower one, that host's log would later count as newer.
 */
import type { Card } from "../../protocol/Card.ts"
import type { MatchPosition } from "../../protocol/MatchPosition.ts"

/** How many epochs are left out for replicas whose last elections nobody has seen. */
const unseenEpochs = 16
/** Keeps a false card from exhausting the epochs. */
const leadMax = 64 * unseenEpochs

export class UsedEpochs {
  private reckoned = 0
  private reported = 0
  /** The epoch of the checkpoint with which the client lost its host. */
  private strandedIn: number | null = null
  private runs: ReadonlySet<string> = new Set()

  /**
   * Each replica that starts after a light client has lost its host may leave out epochs, and then use as many.
   * `position` is null unless this tab is a light client that has stayed in the party.
   */
  hearReplicas(runs: ReadonlyArray<string>, position: MatchPosition | null, hasHost: boolean): void {
    const added = runs.filter((run) => !this.runs.has(run)).length
    this.runs = new Set(runs)
    if (position === null || added === 0) return
    if (hasHost && position.reign.epoch !== this.strandedIn) return
    this.strandedIn = position.reign.epoch
    this.reckoned = Math.max(this.reckoned, position.reign.epoch) + added * 2 * unseenEpochs
  }

  hearCards(cards: ReadonlyArray<Card>): void {
    for (const { position, usedEpoch = 0 } of cards) {
      this.reported = Math.max(this.reported, usedEpoch, position?.reign.epoch ?? 0)
    }
  }

  /** For the tab's own card. */
  beyond(position: MatchPosition | null): number | undefined {
    return position !== null && this.reckoned > position.reign.epoch ? this.reckoned : undefined
  }

  /** The epoch that a claim must exceed, for an engine that has started from this position. */
  floor(start: MatchPosition | null, isPromoted: boolean): number {
    const epoch = start?.reign.epoch ?? 0
    const own = isPromoted && start !== null ? Math.max(epoch, this.reckoned) + unseenEpochs : 0
    return Math.min(Math.max(own, this.reported), epoch + leadMax)
  }
}
