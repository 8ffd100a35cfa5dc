/**
 * How 0.4.0 and earlier decided a request for a seat. They had no guests or inviters, gave an absent player no time to
 * reconnect, forgot all but the latest removed players, and called the rules' `back` for every move of a seat.
 */
import { mayBeReconnecting, reservesSeats } from "../../core/host/sequencer/Lifecycle.ts"
import type { Seating } from "../../core/host/sequencer/Requests.ts"
import { admits, isFinished } from "../../core/room/BackendRecord.ts"
import * as Moderation from "../../core/room/Moderation.ts"
import * as Seats from "../../core/room/Seats.ts"

/** Without `needsProof`, the hash of a seat's token is enough to move the seat, as in 0.2.0. */
export const earlierSeating = (needsProof: boolean): Seating => (rules, { barredEarlier: _, ...state }, taker) => {
  const { account, node, proof, tokenHash } = taker
  const back = Seats.back(state, taker)
  const elsewhere = state.seats.find((record) => record.tokenHash === tokenHash && record.node !== node)
  if (!needsProof && back?.length === 0 && elsewhere !== undefined) {
    return [{ _tag: "back", seat: elsewhere.seat, node }]
  }
  if (back !== null) return back
  if (!admits(state.backend?.admitted, account?.id) || isFinished(state)) {
    return Moderation.refusalOf(state, tokenHash) ?? "locked"
  }
  if (state.suspended !== undefined || (account !== undefined && proof !== undefined)) return []
  if (!Seats.admits(rules, state.match)) return "started"
  return Seats.fresh(
    state,
    { ...taker, alias: undefined },
    Seats.limit(rules, state.options),
    (record) => reservesSeats(rules, state) || mayBeReconnecting(record, Infinity)
  )
}
