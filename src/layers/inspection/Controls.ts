/** The controls that move a room along its timeline, or add to it. See `protocol/Inspection.ts`. */
import { Effect } from "effect"
import { stepped } from "../../core/diagnosis/timeline/Entries.ts"
import { refusalsOf, type Timeline } from "../../core/diagnosis/timeline/Timeline.ts"
import { currentOf } from "../../core/diagnosis/timeline/Timelines.ts"
import { pausing, placing } from "../../core/diagnosis/timeline/Travel.ts"
import * as Boundary from "../../core/host/sequencer/Boundary.ts"
import { sendable } from "../../core/room/Actions.ts"
import { holdsDeadline } from "../../core/room/Pauses.ts"
import { type Draft, numbered, type RoomState } from "../../core/room/Room.ts"
import { isVacant } from "../../core/room/Vacancies.ts"
import { bySubstitute, type Event, type SeatRecord } from "../../protocol/Event.ts"
import type { RoomId, Seq, TokenHash } from "../../protocol/Ids.ts"
import type { ControlRequest } from "../../protocol/Inspection.ts"
import { RoomsError } from "../../services/clients/RoomsError.ts"
import type { Call } from "../rooms/Queries.ts"
import { invalid } from "../rooms/Requests.ts"
import type { DevHost } from "./DevHost.ts"
import { failureOf, replayAfresh, stateAt } from "./Replaying.ts"

/** The inspector's actions need a sender to get a receipt. */
const sender = "f".repeat(64) as TokenHash

const conflict = (detail: string): RoomsError => new RoomsError({ reason: "conflict", detail })

const recordOf = ({ seats }: RoomState, seat: number): Call<SeatRecord> =>
  Effect.orElseFail(
    Effect.fromNullable(seats.find((one) => one.seat === seat)),
    () => invalid("seat", `The room has no seat ${seat}`)
  )

export const pause = (host: DevHost, room: RoomId): Call<RoomState> =>
  host.change(room, (state) => state.paused ? [] : [pausing(state)])

export const seek = Effect.fnUntraced(function*(host: DevHost, room: RoomId, { at }: { readonly at: number }) {
  const [, timeline] = yield* host.find(room)
  const { first, last } = timeline
  if (at < first || at > last) return yield* invalid("at", `Expected a number from ${first} to ${last}`)
  const position = yield* stateAt(host.quietly, timeline, at)
  return yield* host.change(room, () => [placing(position)])
})

interface Addition {
  readonly drafts: ReadonlyArray<Draft>
  /** When the room is taken to have continued. */
  readonly atMs?: number
}

/** Adds events at the room's position. They are tried first, so that a refusal does not cost the later events. */
const add = (host: DevHost, room: RoomId, plan: (state: RoomState) => Call<Addition>): Call<RoomState> =>
  host.change(
    room,
    Effect.fnUntraced(function*(state, timeline) {
      const { atMs, drafts } = yield* plan(state)
      const first = [...state.paused ? [] : [pausing(state)], ...host.continuing(state, timeline, atMs)]
      const all = [...first, ...drafts, ...host.tickAfter(drafts[0])]
      const events = all.map((draft, index) => numbered(draft, { seq: state.seq + index as Seq }))
      const tried = host.quietly(() => timeline.cursor(state, events).at(Infinity))
      if (tried.failure !== null) return yield* failureOf(tried.failure)
      const [refusal] = events.flatMap((event) => refusalsOf(tried.state!, event))
      if (refusal !== undefined) return yield* new RoomsError({ reason: "refused", detail: refusal[1] })
      return state.paused ? [...all, pausing(tried.state!)] : all
    })
  )

/** The past stays as it was unless the event fails there. The fix may then be in an earlier rule. */
const stepAfresh = Effect.fnUntraced(function*(host: DevHost, room: RoomId, old: Timeline, event: Event) {
  const { timeline, ...reached } = yield* replayAfresh(host.quietly, old)
  const { failure, state } = reached.failure === null ? timeline.cursor(reached.state, [event]).at(1) : reached
  if (failure !== null) return yield* failureOf(failure)
  timeline.append(event, state!)
  return yield* host.replace(room, timeline, state!)
})

export const step = Effect.fnUntraced(function*(host: DevHost, room: RoomId, request: ControlRequest<"step">) {
  const { by = 1, unit = "event" } = request
  const [at, [, timeline]] = [currentOf(yield* pause(host, room)), yield* host.find(room)]
  if (by <= 0 || at < timeline.last) return yield* seek(host, room, { at: stepped(timeline, at, by, unit) })
  const event = timeline.failure?.event
  if (!event && host.context.game.ordering === "committed") {
    return yield* conflict("A committed game advances only with a move.")
  }
  if (!event) return yield* add(host, room, () => Effect.succeed({ drafts: [{ _tag: "tick", inputs: [] }] }))
  // The event belongs to another room's log, whose inputs, receipts and effects must not enter this one.
  const before = yield* stateAt(host.quietly, timeline, at)
  const { failure, state } = timeline.cursor(before, [event]).at(1)
  if (failure !== null) return yield* stepAfresh(host, room, timeline, event)
  timeline.append(event, state!)
  return yield* host.replace(room, timeline, state!)
})

export const skip = (host: DevHost, room: RoomId): Call<RoomState> =>
  add(host, room, (state) => {
    const [{ time }, nowMs] = [state, Math.round(host.context.wallMs())]
    if (time?.deadlineMs == null) return conflict("The room has no deadline.")
    if (holdsDeadline(state)) return conflict("The deadline is on hold while the match waits for a player.")
    const atMs = nowMs - Math.ceil(time.deadlineMs - time.elapsedMs)
    return Effect.succeed({ atMs, drafts: [{ _tag: "timed", atMs: nowMs }] })
  })

export const act = (host: DevHost, room: RoomId, request: ControlRequest<"act">): Call<RoomState> =>
  add(
    host,
    room,
    Effect.fnUntraced(function*(state): Effect.fn.Return<Addition, RoomsError> {
      const [{ action, input }, { game }, { seat }] = [request, host.context, yield* recordOf(state, request.seat)]
      if ((action === undefined) === (input === undefined)) {
        return yield* invalid("action", "Expected either it or an input")
      }
      if (action === undefined) {
        const checked = Boundary.input(game.Input, input)
        if (typeof checked === "string") {
          return yield* invalid("input", checked)
        }
        return { drafts: [{ _tag: "tick", inputs: [[seat, bySubstitute, checked.value]] }] }
      }
      const checked = game.Action === undefined ? "This game has no actions." : sendable(action, game)
      if (typeof checked === "string") return yield* invalid("action", checked)
      return {
        drafts: [{ _tag: "actions", by: seat, actions: [checked.action], batch: { sender, number: state.seq } }]
      }
    })
  )

export const vacate = (host: DevHost, room: RoomId, request: ControlRequest<"vacate">): Call<RoomState> =>
  host.change(
    room,
    Effect.fnUntraced(function*(state, timeline) {
      const record = yield* recordOf(state, request.seat)
      if (record.awaySince === null && !isVacant(record)) {
        return yield* conflict("This seat's player is still connected.")
      }
      const seats = state.seats.filter((one) => one !== record).map(({ seat }) => [seat, seat] as const)
      return [{ ...pausing(state), seats }, ...state.paused ? [] : host.continuing(state, timeline)]
    })
  )
