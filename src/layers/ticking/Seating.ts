/** Handles clients' requests at the host: seats, and the inputs of seated players. */
import { Effect, Schema } from "effect"
import * as Match from "../../core/Match.ts"
import * as Moderation from "../../core/Moderation.ts"
import * as Seats from "../../core/Seats.ts"
import { seatsMax } from "../../games/Game.ts"
import type { PeerId, RoomId } from "../../protocol/Ids.ts"
import type { InputMessage, SeatRefused } from "../../protocol/Input.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import { equals } from "../../protocol/Reign.ts"
import { guard } from "../../protocol/Validation.ts"
import type { ElectionService } from "../../services/Election.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting } from "./Hosting.ts"
import type { Ordering } from "./Ordering.ts"

type MessageOf<M, T> = Extract<M, { readonly _tag: T }>

/** `refused` receives the refusals for this node's own clients. */
export const make = (
  context: HostContext,
  ordering: Ordering,
  election: ElectionService,
  refused: (refusal: SeatRefused) => Effect.Effect<unknown>
) => {
  const { absentSince, buffers, game, links, self, store } = context
  const { order } = ordering
  const isInput = guard(game.Input)
  const counters = { inputsDuplicate: 0, inputsInvalid: 0 }

  /** Whether the message is from the current reign, or from one that was handed over to it. */
  const counts = ({ reign }: InputMessage): boolean => {
    const standing = election.now()
    return equals(standing.reign, reign) || standing.over.some((over) => equals(over, reign))
  }

  /** Only buffers the inputs until their tick and orders nothing, so it is safe to call at any time. */
  const onInputs = (from: PeerId, message: MessageOf<InputMessage, "inputs">): void => {
    if (counts(message) && (context.hosting !== null || equals(context.offered, message.reign))) {
      bufferInputs(from, message)
    }
  }

  const onInput = Effect.fnUntraced(function*(from: PeerId, message: InputMessage) {
    if (message._tag === "seat-refused") return yield* refused(message)
    if (message._tag === "inputs") return onInputs(from, message)
    const mine = context.hosting
    if (!counts(message) || mine === null || !mine.running) return
    if (message._tag === "take-seat") return yield* onTakeSeat(mine, from, message)
    if (message._tag === "open-room") return yield* open(mine, message.room, message.options)
    if (message._tag === "moderate") return yield* onModerate(mine, message)
    const record = store.get(message.room)?.state.seats.find((one) => one.seat === message.seat)
    if (record === undefined || record.node !== from) return
    if (message._tag === "act") return yield* onAct(mine, message)
    buffers.get(message.room)?.forget(message.seat)
    if (message.for === "leave") yield* order(mine, message.room, [{ _tag: "left", seat: message.seat }])
    else if (record.awaySince === null) yield* order(mine, message.room, [{ _tag: "away", seat: message.seat }])
  })

  /** A node may send inputs for the seats that it serves. The previous host may forward any that it had not applied. */
  const bufferInputs = (from: PeerId, message: MessageOf<InputMessage, "inputs">): void => {
    const record = store.get(message.room)?.state.seats.find((one) => one.seat === message.seat)
    if (record === undefined || (record.node !== from && message.reign.host !== from)) return
    if (!message.inputs.every(([, input]) => isInput(input))) counters.inputsInvalid++
    else {counters.inputsDuplicate += context.bufferOf(message.room).offer(
        message.seat,
        record.lastInput,
        message.inputs
      )}
  }

  /** Opens the room unless it exists or the limit is reached. Options that the game rejects are counted and ignored. */
  const open = Effect.fnUntraced(function*(mine: Hosting, room: RoomId, options: RoomOptions | undefined) {
    if (store.get(room) !== undefined || store.ids().length >= context.roomsMax) return
    if (game.match !== undefined && !Schema.is(game.match.Options)(options)) counters.inputsInvalid++
    else yield* ordering.open(mine, room, game.match === undefined ? undefined : options)
  })

  /** Clients repeat an act until the view shows it, so most acts change nothing and produce no event. */
  const onAct = (mine: Hosting, { act, ballot, room, seat }: MessageOf<InputMessage, "act">) => {
    const match = store.get(room)?.state.match
    if (match === null || match === undefined || !Match.matters(match, seat, act, ballot)) return Effect.void
    return order(mine, room, [{ _tag: "acted", seat, act, ballot }])
  }

  const onModerate = (mine: Hosting, { measure, moderator, room }: MessageOf<InputMessage, "moderate">) => {
    const state = store.get(room)?.state
    const drafts = state === undefined ? [] : Moderation.drafts(state, moderator, measure)
    return drafts.length === 0 ? Effect.void : order(mine, room, drafts)
  }

  const onTakeSeat = Effect.fnUntraced(function*(
    mine: Hosting,
    from: PeerId,
    message: MessageOf<InputMessage, "take-seat">
  ) {
    const { node, room, tokenHash } = message
    const refuse = (reason: SeatRefused["reason"]) => {
      const refusal: SeatRefused = { _tag: "seat-refused", reign: mine.reign, room, tokenHash, reason }
      return from === self ? refused(refusal) : links.send(from, "input", refusal)
    }
    if (node !== from) return
    yield* open(mine, room, game.match?.defaults)
    const state = store.get(room)?.state
    if (state === undefined) return yield* refuse("too-many-rooms")
    const back = Seats.back(state, message)
    if (back !== null) {
      for (const { seat } of back) {
        buffers.get(room)?.forget(seat)
        absentSince.delete(from)
      }
      return yield* order(mine, room, back)
    }
    if (state.match !== null && !Match.isOpen(state.match)) return yield* refuse("started")
    const fresh = Seats.fresh(state, message, seatsMax(game, state.options))
    if (typeof fresh === "string") return yield* refuse(fresh)
    yield* order(mine, room, fresh)
  })

  return { onInput, onInputs, counters }
}
