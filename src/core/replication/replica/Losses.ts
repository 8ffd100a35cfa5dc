/** Describes to clients the play that was undone when one history replaced another. */
import type { Head } from "../../../protocol/Event.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import type { ReignRef } from "../../../protocol/Reign.ts"
import type { Lost } from "../../../protocol/Session.ts"
import * as Nonces from "../../room/Nonces.ts"
import { contains, follows, lastCommonTick, type RoomState, standingsOf } from "../../room/Room.ts"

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
  isContradicted: boolean = hasOtherRequests(after, before)
): Lost => {
  // Without nonces nothing records where a fork began, so the last epoch counts as lost.
  const sharedUpTo = Math.min(
    isContradicted ? before.lineage.at(-1)!.clock : lastCommonTick(before, after),
    Nonces.forkedAt(before, after) ?? Infinity
  )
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
  !follows(after, before) && (before.seed !== after.seed || !contains(after, before) || isFork(after, before))

/** Whether `before` was merely behind `latest`, which is the latest room of its name or the end of one. */
export const outlives = (latest: RoomState | Pick<Head, "seed" | "seq"> | undefined, before: RoomState): boolean =>
  latest !== undefined
  && ("lineage" in latest ? !undoes(latest, before) : latest.seed === before.seed && latest.seq >= before.seq)

const dropsEvent = (after: RoomState, before: RoomState, seq: Head["seq"]): boolean => {
  const entry = before.lineage.findLast((one) => one.seq <= seq)
  return after.seed !== before.seed || (entry !== undefined && !contains(after, { reign: entry.reign, seq }))
}

/** Whether the events that only `before` has include an action. */
export const dropsMoves = (after: RoomState, before: RoomState): boolean =>
  before.receipts?.kept.some(({ seq }) => dropsEvent(after, before, seq)) === true

/**
 * Whether a loss between tabs affects no person's play and no score. The node then leaves it to each client, which knows
 * whether its player saw anything happen in those ticks.
 */
export const isIdle = (after: RoomState, before: RoomState, { scores }: Lost): boolean =>
  before.playedAt !== undefined && !dropsEvent(after, before, before.playedAt) && !isFork(after, before) &&
  scores.every((score) => score.before === score.after)

/** Whether the two logs have different events in one reign, as when two copies of a data directory have hosted it. */
export const isFork = (after: RoomState, before: RoomState): boolean =>
  (after.seed === before.seed && Nonces.forkedAt(before, after) !== null) || hasOtherRequests(after, before)

/**
 * Whether `after` continues `before` according to its lineage, but cannot according to the players' requests in the two.
 * That is the only sign of a fork in a reign that has no nonce.
 */
export const hasOtherRequests = (after: RoomState, before: RoomState): boolean =>
  after.seed === before.seed && contains(after, before) &&
  (hasOtherInputs(after, before) || hasOtherActions(after, before))

const hasOtherInputs = (after: RoomState, before: RoomState): boolean =>
  after.nextSeat < before.nextSeat || before.seats.some(({ inputHash, lastInput, seat, tokenHash }) => {
    const now = after.seats.find((record) => record.seat === seat && record.tokenHash === tokenHash)
    if (now === undefined) return after.seq === before.seq
    return now.lastInput > lastInput ? after.seq === before.seq : now.inputHash !== inputHash
  })

const hasOtherActions = ({ receipts }: RoomState, before: RoomState): boolean =>
  receipts !== undefined && (before.receipts?.kept ?? []).some(({ number, sender, seq }) => {
    const now = receipts.kept.find((receipt) => receipt.sender === sender)
    if (now === undefined) return seq > receipts.forgottenUpTo
    return now.seq <= before.seq && (now.seq !== seq || now.number !== number)
  })
