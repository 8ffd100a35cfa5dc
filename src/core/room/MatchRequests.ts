/** Applies the requests of quick match and of the queue. Nodes repeat them, so each says whether it would change anything. */
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { MatchRequest } from "../../protocol/QuickMatch.ts"
import * as Cancellations from "./queue/Cancellations.ts"
import * as ClockSteps from "./queue/ClockSteps.ts"
import * as LoggedQueue from "./queue/LoggedQueue.ts"
import * as Parties from "./queue/Parties.ts"
import * as Queue from "./queue/Queue.ts"
import * as QuickMatch from "./QuickMatch.ts"
import type { AnyRules } from "./Rules.ts"

export const matters = (rules: AnyRules, state: RoomState, request: MatchRequest): boolean => {
  const { fillings = [], queue = Queue.empty } = state
  if (request._tag === "reserve" || request._tag === "report") return QuickMatch.matters(rules, fillings, request)
  if (request._tag === "set-back") return ClockSteps.isAhead(state, request.atMs)
  if (rules.queue === undefined) return false
  switch (request._tag) {
    case "waiting": {
      const { atMs, by, rooms } = request
      return Queue.needsRenewal(queue, by, atMs) || rooms.some((report) => Queue.isNews(queue, by, report, atMs))
    }
    case "paired":
      return Queue.accepted(queue, request).length > 0
    case "wait":
      return LoggedQueue.isNews(queue, request)
    case "pair":
      return LoggedQueue.pairingsOf(rules, queue, request).length > 0
    case "cancel":
      return Cancellations.matters(rules, state, request.seat, request.graceMs)
    default:
      return Parties.matters(rules, state, request)
  }
}

export const after = (rules: AnyRules, state: RoomState, request: MatchRequest): RoomState => {
  const { fillings = [], queue = Queue.empty } = state
  if (request._tag === "reserve" || request._tag === "report") {
    return { ...state, fillings: QuickMatch.after(rules, fillings, request) }
  }
  if (request._tag === "set-back") return ClockSteps.setBack(state, request.atMs)
  if (rules.queue === undefined) return state
  switch (request._tag) {
    case "waiting":
      return { ...state, queue: Queue.reported(queue, request) }
    case "paired":
      return { ...state, queue: Queue.withPairings(queue, Queue.accepted(queue, request), request.atMs) }
    case "wait":
      return { ...state, queue: LoggedQueue.reported(queue, request) }
    case "pair":
      return { ...state, queue: Queue.withPairings(queue, LoggedQueue.pairingsOf(rules, queue, request), request.atMs) }
    case "cancel":
      return Cancellations.cancelled(rules, state, request.seat, request.graceMs)
    default:
      return Parties.after(state, request)
  }
}
