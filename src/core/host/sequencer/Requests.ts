/**
 * Decides which events a client's request produces. The answer depends only on the room's state and on how long its
 * players have been away, so a host, a runner and a committed log all decide alike. Stored Raft logs are replayed through
 * `decide`: a change there must not alter the result of any request that an earlier release could have stored.
 */
import type * as Action from "../../../protocol/Action.ts"
import type { SeatRecord } from "../../../protocol/Event.ts"
import type { PeerId, SeatId } from "../../../protocol/Ids.ts"
import type { InputMessage } from "../../../protocol/Input.ts"
import type { MatchRequest } from "../../../protocol/QuickMatch.ts"
import { weightOf } from "../../data/codec/Weight.ts"
import * as Actions from "../../room/Actions.ts"
import { admits, isFinished } from "../../room/BackendRecord.ts"
import * as Match from "../../room/Match.ts"
import * as MatchRequests from "../../room/MatchRequests.ts"
import * as Moderation from "../../room/Moderation.ts"
import * as Outbox from "../../room/Outbox.ts"
import * as Lineups from "../../room/queue/Lineups.ts"
import type { Draft, RoomState } from "../../room/Room.ts"
import type { AnyRules } from "../../room/Rules.ts"
import * as Seats from "../../room/Seats.ts"
import { needsRules } from "../../room/Suspended.ts"
import { claim } from "../../room/Vacancies.ts"
import { isInviter, mayBeReconnecting, reservesSeats } from "./Lifecycle.ts"

/** A message about an existing room, other than inputs, without its address. */
export type Request = InputMessage extends infer Message
  ? Message extends { readonly _tag: "take-seat" | "quit-seat" | "act" | "moderate" | "actions" | "settle" | "match" }
    ? Omit<Message, "reign" | "room">
  : never
  : never

/** The events to append, possibly none, or the reason for refusing a seat. */
export type Decision = ReadonlyArray<Draft> | "full" | "started" | "locked" | "removed"

/** A suspended room keeps this much for `onAnswer`. Further answers wait at their node. */
const answersWeightMax = 256 * 1024

export interface OrderedRules extends AnyRules {
  readonly ordering?: "tick" | "committed"
}

/** A node may speak only for the seats that it serves. */
export const seatOf = ({ seats }: RoomState, node: PeerId, seat: SeatId): SeatRecord | undefined =>
  seats.find((record) => record.seat === seat && record.node === node)

/** How long an absent player has been away. */
export type AwayMs = (record: SeatRecord) => number

/** Decides a request for a seat. */
export type Seating = (rules: OrderedRules, state: RoomState, taker: Seats.Taker) => Decision

export const seatingBy = (awayMs: AwayMs): Seating => (rules, state, taker) => {
  const { account, proof, tokenHash } = taker
  const claimed = state.placed && claim(state, taker)
  if (claimed) return state.suspended === undefined ? [claimed] : []
  const back = Seats.back(state, taker)
  if (back !== null) {
    const isMove = state.seats.some((one) => one.tokenHash === tokenHash && one.awaySince === null)
    return isMove && rules.has.back ? back.map((event) => ({ ...event, isMove })) : back
  }
  if (Seats.formerHashes(account).some((hash) => Moderation.refusalOf(state, hash) === "removed")) return "removed"
  const hasFormerSeat = account !== undefined && state.seats.some(Seats.isFormerSeatOf(account))
  const isAdmitted = [account?.id, account?.guest].some((id) => admits(state.backend?.admitted, id))
  if (!hasFormerSeat && (!isAdmitted || isFinished(state))) {
    return Moderation.refusalOf(state, tokenHash) ?? "locked"
  }
  // A newcomer waits until the room resumes.
  if (state.suspended !== undefined) return []
  if (account !== undefined && (proof !== undefined || hasFormerSeat)) return Seats.adopt(state, taker, account)
  if (!Seats.admits(rules, state.match)) return "started"
  return Lineups.refusalOf(rules, state, taker) ?? Seats.fresh(
    state,
    taker,
    Seats.limit(rules, state.options),
    (record) =>
      reservesSeats(rules, state) || isInviter(state, record.seat) || mayBeReconnecting(record, awayMs(record))
  )
}

/** A player's actions wait while the player is away, and during a match's countdown or pause. */
const mustWait = (state: RoomState, from: PeerId, seat: SeatId): boolean => {
  const { match } = state
  if (seatOf(state, from, seat)?.awaySince !== null) return true
  if (state.paused !== undefined) return false
  if (state.suspended !== undefined) return false
  return match !== null && Match.isOn(match) && match.stage !== "playing" && match.players.includes(seat)
}

const takeActions = (rules: OrderedRules, state: RoomState, from: PeerId, request: Action.Request): Decision => {
  const { account, actions, by, digest, limited, number, sender, since } = request
  if (Actions.resultOf(state, sender, request) !== null) return []
  if (Actions.refusalOf(rules, typeof by === "string") !== null) return []
  if (typeof by !== "string" && mustWait(state, from, by)) return []
  const mayBeLate = typeof by !== "string" && (rules.has.turns || state.began !== undefined)
  const taken: Draft = {
    _tag: "actions",
    by,
    actions,
    ...account && { account },
    ...limited && { limited },
    ...mayBeLate && { seen: actions.map((_, at) => request.seen?.[at] ?? since) },
    batch: { sender, number, ...digest !== undefined && { digest } }
  }
  // A committed game's clock counts its moves. Replays and the choice between two diverged logs rely on that.
  return rules.ordering === "committed" ? [taken, { _tag: "tick", inputs: [] }] : [taken]
}

const matched = (rules: AnyRules, state: RoomState, request: MatchRequest): ReadonlyArray<Draft> =>
  MatchRequests.matters(rules, state, request) ? [{ _tag: "matched", request }] : []

/** Clients repeat their requests until they see the effect, so most requests produce no event. */
export const decide = (
  rules: OrderedRules,
  state: RoomState,
  from: PeerId,
  request: Request,
  seating: Seating
): Decision => {
  if (request._tag === "settle") {
    const { answer, key } = request
    if (weightOf(state.suspended?.answers ?? []) > answersWeightMax) return []
    return Outbox.pendingIn(state).some((one) => one.key === key) ? [{ _tag: "settled", key, answer }] : []
  }
  if (state.closing === true) return []
  // Seats may still come and go, so that nobody is locked out of a paused room.
  if (Outbox.isFull(state) && (request._tag === "actions" || request._tag === "act")) return []
  switch (request._tag) {
    case "match":
      return matched(rules, state, request.request)
    case "take-seat":
      return request.node === from ? seating(rules, state, request) : []
    case "quit-seat": {
      const { graceMs, seat } = request
      const record = seatOf(state, from, seat)
      if (record === undefined || request.for === "load") return []
      const cancel = graceMs === undefined
        ? []
        : matched(rules, state, { _tag: "cancel", seat, graceMs })
      if (request.for === "stay") return cancel
      if (request.for === "leave") return [...cancel, { _tag: "left", seat }]
      return record.awaySince === null ? [{ _tag: "away", seat }] : []
    }
    case "act": {
      const { act, ballot, seat } = request
      const matters = state.suspended === undefined && state.match !== null &&
        Match.matters(state.match, seat, act, ballot)
      return matters && seatOf(state, from, seat) !== undefined ? [{ _tag: "acted", seat, act, ballot }] : []
    }
    case "moderate":
      if (state.suspended !== undefined && needsRules(request.measure)) return []
      return Moderation.drafts(state, request.moderator, request.measure)
    case "actions":
      return takeActions(rules, state, from, request)
  }
}
