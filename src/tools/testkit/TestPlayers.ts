/** The players of a test room, as a server's storage would remember them. */
import * as Settling from "../../core/host/players/Settling.ts"
import type { RoomState } from "../../core/room/Room.ts"
import type { PlayerRules } from "../../core/room/Rules.ts"
import { checkedSaved, ratingOf, savedOf } from "../../core/room/SavedData.ts"
import { digest } from "../../core/room/SeatTokens.ts"
import type { Pending } from "../../protocol/Outbox.ts"
import type { LoadedRecords, PlayerRecord } from "../../protocol/Players.ts"

export class TestPlayers {
  private readonly progress = new Map<string, Settling.Progress>()
  /** Each seat's player, also after they have left. */
  private readonly seated = new Map<number, { readonly player: string; readonly name: string }>()

  constructor(private readonly rules: PlayerRules) {}

  join(seat: number, name: string, account: string, saved: unknown): PlayerRecord {
    const { rules } = this
    const player = digest(account).slice(0, 32)
    this.seated.set(seat, { player, name })
    if (saved !== undefined) {
      this.progress.set(player, { saved: { format: rules.migrations.length, value: checkedSaved(rules, saved) } })
    }
    return this.recordOf(player)
  }

  /** Handles a load or a result, and returns its answer. */
  handle(pending: Exclude<Pending, { readonly _tag: "effect" }>, { seats }: RoomState): LoadedRecords | null {
    if (pending._tag === "load") {
      return seats.flatMap(({ account, seat }) =>
        account?.record ? { seat, record: this.recordOf(account.record.player) } : []
      )
    }
    const { result, stakes } = pending
    for (const { player, seat } of stakes === undefined ? [] : Settling.seatsToSettle(stakes)) {
      const next = Settling.settled(
        this.rules,
        this.progress.get(player) ?? {},
        { result, stakes: stakes! },
        seat
      )
      Settling.scoresOf(this.rules, next)
      this.progress.set(player, next)
    }
    return null
  }

  saved(seat: number): unknown {
    return savedOf(this.rules, this.progressAt(seat).saved)
  }

  rating(seat: number): number {
    return ratingOf(this.progressAt(seat).skill)
  }

  leaderboard(board: string): ReadonlyArray<{ readonly name: string; readonly score: number }> {
    if (!Settling.boardsOf(this.rules).includes(board)) throw new TypeError(`The game has no leaderboard "${board}".`)
    const names = new Map([...this.seated.values()].map(({ name, player }) => [player, name]))
    return [...names].flatMap(([player, name]) => {
      const score = Settling.scoresOf(this.rules, this.progress.get(player) ?? {}).get(board)
      return score === undefined ? [] : { name, score }
    }).sort((a, b) => b.score - a.score)
  }

  private recordOf(player: string): PlayerRecord {
    return { player, ...this.progress.get(player) }
  }

  private progressAt(seat: number): Settling.Progress {
    const { player } = this.seated.get(seat) ?? {}
    if (player === undefined) throw new RangeError(`No player has had seat ${seat}.`)
    return this.progress.get(player) ?? {}
  }
}
