/** Describes to clients the play that was undone when one history replaced another. */
import type { SeatId } from "../../protocol/Ids.ts"
import type { ReignRef } from "../../protocol/Reign.ts"
import type { Lost } from "../../protocol/Session.ts"
import { compareHeads, contains, follows, partedAt, type RoomState, standingsOf } from "../Room.ts"

/** The parts of a game that are needed to describe a loss. */
export interface Scored {
  readonly tickRate: number
  readonly outcome: (
    // oxlint-disable-next-line typescript/no-explicit-any -- a game's states are its own
    state: any
  ) => { readonly standings: ReadonlyArray<{ readonly seat: SeatId; readonly score: number }> }
}

/** What clients that were shown `before` lose when `after`, from another lineage, replaces it. */
export const lost = (
  game: Scored,
  before: RoomState,
  after: RoomState,
  reign: ReignRef,
  sharedUpTo: number = partedAt(before, after)
): Lost => {
  const standings = standingsOf(game, after)
  const tokenOf = (state: RoomState, seat: number) => state.seats.find((record) => record.seat === seat)?.tokenHash
  return {
    _tag: "lost",
    epoch: reign.epoch,
    ticks: before.clock - Math.min(before.clock, sharedUpTo),
    tickRate: game.tickRate,
    scores: standingsOf(game, before).map(({ score, seat }) => ({
      name: before.seats.find((record) => record.seat === seat)?.profile.name ?? `${seat}`,
      before: score,
      after: standings.find((one) => one.seat === seat && tokenOf(after, seat) === tokenOf(before, seat))?.score ?? null
    }))
  }
}

/** Whether replacing `before` with `after` undoes play. The next room of the same name undoes nothing. */
export const undoes = (after: RoomState, before: RoomState): boolean =>
  !follows(after, before) && (before.seed !== after.seed || !contains(after, before))

/**
 * Whether two logs with the same head hold different requests from the players. That happens only when one epoch had two
 * hosts with the same id, from a copied data directory. Their lineages then look alike.
 */
export const isFork = (a: RoomState, b: RoomState): boolean => {
  const requestsOf = ({ clock, receipts, seats }: RoomState): string =>
    JSON.stringify([
      clock,
      seats.map(({ inputHash, lastInput, seat, tokenHash }) => [seat, tokenHash, lastInput, inputHash]),
      receipts?.kept.map(({ number, sender, seq }) => [sender, number, seq])
    ])
  return a.seed === b.seed && compareHeads(a, b) === 0 && requestsOf(a) !== requestsOf(b)
}
