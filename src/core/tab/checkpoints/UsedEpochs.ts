/**
 * Estimates the highest epoch that a match has used. Light clients take no part in elections, and a host may die before
 * any checkpoint shows its epoch. If the party continued in a lower one, that host's log would later count as newer.
 *
 * Tabs share one estimate through their cards. A bidder's card thus announces where its engine would start, and
 * everybody who then hears that engine moves the estimate past the epochs that it may use.
 */
import type { Card } from "../../../protocol/Card.ts"
import type { MatchPosition } from "../../../protocol/MatchPosition.ts"

/** How many epochs are left out for replicas whose last elections nobody has seen. */
const unseenEpochs = 16
/** Keeps a false card from exhausting the epochs. */
const leadMax = 4_096 * unseenEpochs

export class UsedEpochs {
  private highest = 0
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
    this.highest = Math.max(this.highest, position.reign.epoch) + added * 2 * unseenEpochs
  }

  hearCards(cards: ReadonlyArray<Card>): void {
    for (const { position, usedEpoch = 0 } of cards) {
      this.highest = Math.max(this.highest, usedEpoch, position?.reign.epoch ?? 0)
    }
  }

  /** For the tab's own card. */
  beyond(position: MatchPosition | null): number | undefined {
    return position !== null && this.highest > position.reign.epoch ? this.highest : undefined
  }

  /** Call it when an engine starts from this position. The result gives the epoch that a claim must exceed. */
  floorFrom(start: MatchPosition | null): (isPromoted: boolean) => number {
    const epoch = start?.reign.epoch ?? 0
    const announced = start === null ? 0 : Math.max(epoch, this.highest) + unseenEpochs
    return (isPromoted) => Math.min(Math.max(isPromoted ? announced : 0, this.highest), epoch + leadMax)
  }
}
