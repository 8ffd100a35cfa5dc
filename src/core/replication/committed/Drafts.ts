/** The events that a request in a committed log gives one room. The logs of earlier releases are replayed through this. */
import type { CommittedRequestOf, EndedRoom, Logged, Outcome } from "../../../protocol/Committed.ts"
import type { RoomId, TokenHash } from "../../../protocol/Ids.ts"
import { equals, type ReignRef } from "../../../protocol/Reign.ts"
import * as Inputs from "../../host/sequencer/Inputs.ts"
import { opening } from "../../host/sequencer/Opening.ts"
import { decide, type OrderedRules, type Request, type Seating } from "../../host/sequencer/Requests.ts"
import * as Outbox from "../../room/Outbox.ts"
import type { Draft, RoomState } from "../../room/Room.ts"
import { digest } from "../../room/SeatTokens.ts"
import { isAttempt } from "../../room/Suspended.ts"

/** What a log holds under a room's name: the open room, and the end of the previous one. */
export interface Slot {
  readonly room: RoomId
  readonly state: RoomState | null
  readonly end: EndedRoom | null
}

export interface Context {
  readonly rules: OrderedRules
  readonly isInput: (input: unknown) => boolean
  readonly seating: Seating
  readonly reign: ReignRef
  readonly moderator: TokenHash | undefined
}

export type NodeRequest = Pick<Logged, "node" | "wish">

export const endOf = ({ room, seed, seq, why }: RoomState): EndedRoom => ({ room, seq, seed, ...(why && { why }) })

type Drafted = ReadonlyArray<Draft> | Outcome

export const reignedIn = (
  room: RoomId,
  { cause, dateMs, nonce, reign, salt }: CommittedRequestOf<"reigns">
): Extract<Draft, { readonly _tag: "reigned" }> => ({
  _tag: "reigned",
  reign,
  cause,
  // Each room numbers its own effects, so each needs its own salt.
  ...(salt !== undefined && { salt: digest(`${salt} ${room}`).slice(0, salt.length) }),
  ...(nonce !== undefined && { nonce }),
  ...(dateMs !== undefined && { dateMs })
})

export const draftsOf = (
  { isInput, moderator, reign, rules, seating }: Context,
  { end, room, state }: Slot,
  { node, wish: request }: NodeRequest
): Drafted => {
  if ("reign" in request && !equals(request.reign, reign)) return []
  if (state === null) {
    return request._tag === "open"
      ? [opening(room, request, undefined, moderator ?? request.moderator ?? null, end ?? undefined)]
      : "no-room"
  }
  const requested = (common: Request): Drafted => {
    const decision = decide(rules, state, node, common, seating)
    // A committed game has no matches, so none can have started.
    return decision === "started" ? "full" : decision
  }
  switch (request._tag) {
    case "reigns":
      return [reignedIn(room, request)]
    case "absent":
      return state.seats.filter((record) => record.node === request.node && record.awaySince === null)
        .map(({ seat }) => ({ _tag: "away", seat }))
    case "release": {
      const isAway = state.seats.some(({ awaySince, seat }) => seat === request.seat && awaySince !== null)
      return isAway && state.suspended === undefined ? [{ _tag: "left", seat: request.seat }] : []
    }
    case "close":
      return state.seats.length > 0 || Outbox.pendingIn(state).length > 0 ? [] : [{ _tag: "ended" }]
    case "fault": {
      const { event } = request
      const needsSuspension = event._tag === "resumed" || (event._tag === "ended" && event.why === "expired")
      return !isAttempt(state, request) || (needsSuspension && state.suspended === undefined) ? [] : [event]
    }
    case "inputs": {
      const inputs = Outbox.isPaused(state) ? [] : Inputs.committable(state, node, request.inputs, isInput)
      return inputs.length === 0 ? [] : [{ _tag: "tick", inputs }]
    }
    case "take":
      return requested({ ...request, _tag: "take-seat", node })
    case "quit":
      return requested({ ...request, _tag: "quit-seat" })
    case "actions":
    case "moderate":
    case "settle":
    case "match":
      return requested(request)
    case "open":
      return []
  }
}
