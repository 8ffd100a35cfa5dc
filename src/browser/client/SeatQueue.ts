/** A client's wait for a free seat. Between tabs, the players also take turns (see `core/tab/Turns`). */
import { isOpen } from "../../core/room/Match.ts"
import { mayTake, mustGiveWay, type Table } from "../../core/tab/Turns.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { Client } from "./Client.ts"
import type { NodeInTab } from "./tab/NodeInTab.ts"

/** A player who must give way sees the result for this long. */
const resultShownMs = 4_000

export class SeatQueue {
  /** Set while the client waits: the first match that it did not play in. */
  private round: number | null = null
  private dueSinceMs: number | null = null

  constructor(
    private readonly client: Client,
    private readonly node: NodeInTab | undefined,
    private readonly game?: AnyGame
  ) {}

  get isWaiting(): boolean {
    return this.round !== null
  }

  get isSeatFree(): boolean {
    const { round, table } = this
    if (round === null || table === null) return false
    const { match, seats } = table.view
    if (match !== null && !isOpen(match)) {
      return this.game?.match?.lateJoin === true && Object.keys(seats).length < table.seatsMax
    }
    return this.node === undefined ? Object.keys(seats).length < table.seatsMax : mayTake(table, round)
  }

  /** `hasPlayed`: the player has just given way. A refusal that follows a lost race for a seat keeps the place. */
  enter(hasPlayed: boolean): void {
    const { play: { shown }, session: { room } } = this.client
    const round = hasPlayed
      ? shown!.view.match!.round + 1
      : this.node?.visitor.queued?.round ?? shown?.view.match?.round ?? 0
    this.round = round
    this.node?.introduce({ queued: room && { room, round } })
  }

  /** The place is kept for the other tabs until `leave`, so that nobody else takes the seat. */
  request(): void {
    this.round = null
  }

  leave(): void {
    this.round = null
    this.node?.introduce({ queued: null })
  }

  /** Whether the player must give up the seat now. */
  isTurnOver(isReady: boolean): boolean {
    const { client: { clock, play: { seat } }, table } = this
    const isDue = seat !== null && table !== null && mustGiveWay(table, seat)
    this.dueSinceMs = isDue ? this.dueSinceMs ?? clock.nowMs() : null
    return isDue && (isReady || clock.nowMs() - this.dueSinceMs! >= resultShownMs)
  }

  private get table(): Table | null {
    const view = this.client.play.shown?.view
    const seatsMax = this.client.cluster?.rooms.find(({ room }) => room === view?.room)?.seatsMax
    const others = this.node?.party.people.filter(({ isSelf }) => !isSelf) ?? []
    return view === undefined || seatsMax === undefined ? null : { view, seatsMax, others }
  }
}
