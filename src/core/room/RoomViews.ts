/** Builds what clients see of a room. */
import type { RoomSnapshot as RoomState, SeatRecord } from "../../protocol/Event.ts"
import type { Match as MatchRecord, MatchView } from "../../protocol/Match.ts"
import { lineageShownMax, type RoomView, type SeatView } from "../../protocol/View.ts"
import { isSameInOrder } from "../data/Same.ts"
import { isFinished } from "./BackendRecord.ts"
import * as Match from "./Match.ts"
import * as Moderation from "./Moderation.ts"
import { phaseOf } from "./Phase.ts"
import { predicts } from "./PredictedRules.ts"
import { isStandIn } from "./queue/Lineups.ts"
import type { AnyRules } from "./Rules.ts"
import * as Secrets from "./Secrets.ts"

/**
 * Builds the view that clients receive. Unchanged parts are reused from `previous`, so that deltas can skip them by
 * identity.
 */
export const view = (rules: AnyRules, state: RoomState, previous?: { state: RoomState; view: RoomView }): RoomView =>
  viewAround(rules, state, Secrets.sharedView(rules, state.game), previous)

/** Like `view`, with the game's own view given. */
export const viewAround = (
  rules: AnyRules,
  state: RoomState,
  game: unknown,
  previous?: { state: RoomState; view: RoomView }
): RoomView => {
  const shown: { -readonly [Field in keyof RoomView]: RoomView[Field] } = {
    room: state.room,
    seq: state.seq,
    clock: state.clock,
    lineage: previous !== undefined && previous.state.lineage === state.lineage
      ? previous.view.lineage
      : state.lineage.slice(-lineageShownMax) as unknown as RoomView["lineage"],
    seats: previous !== undefined && sameSeats(previous.state.seats, state.seats)
      ? previous.view.seats
      : seatViews(state),
    acks: previous?.state.seats === state.seats ? previous.view.acks : acksOf(state),
    match: isFinished(state) ? finished : state.match !== null && previous?.state.match === state.match
      ? previous.view.match
      : state.match && matchView(state.match),
    ended: !phaseOf(state).isOpen,
    game: game ?? (state.options && rules.lobbyView?.(state.options)) ?? null
  }
  if (predicts(rules)) shown.state = state.game
  if (state.events !== undefined) shown.events = state.events
  if (state.seatEvents !== undefined && !Secrets.hasSecrets(rules)) shown.seatEvents = state.seatEvents
  const { moderation } = state
  if (moderation !== undefined && moderation.last !== null) {
    const known = previous?.state.moderation === moderation ? previous.view.moderation : undefined
    shown.moderation = known ?? Moderation.view(moderation)
  }
  if (state.options !== null) shown.options = state.options
  const context = rules.contextView(state)
  shown.context = isSameInOrder(context, previous?.view.context) ? previous!.view.context! : context
  return shown
}

const acksOf = ({ seats }: RoomState): RoomView["acks"] => {
  const acks: Record<string, readonly [SeatRecord["lastInput"], number]> = {}
  for (const record of seats) acks[record.seat] = [record.lastInput, record.inputHash]
  return acks
}

const sameSeats = (a: ReadonlyArray<SeatRecord>, b: ReadonlyArray<SeatRecord>): boolean =>
  a === b || (a.length === b.length && a.every((record, i) => {
    const other = b[i]!
    if (record === other) return true
    return record.seat === other.seat && record.profile === other.profile && record.node === other.node
      && (record.awaySince === null) === (other.awaySince === null)
  }))

const matchView = ({ held: _, ...rest }: MatchRecord): MatchView => rest

/** Tells the clients of a game without matches that the backend has ended it. */
const finished = /* @__PURE__ */ matchView({ ...Match.opened, stage: "over", round: 1 })

const seatViews = (state: RoomState): Record<string, SeatView> =>
  Object.fromEntries(
    state.seats.map((
      { awaySince, node, profile, seat }
    ) => [seat, { profile, node, away: awaySince !== null && !isStandIn(state, profile) }])
  )
