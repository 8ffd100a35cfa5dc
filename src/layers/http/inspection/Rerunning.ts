/** Runs a room's moves again under rules that its state no longer fits. No handler is called, because no event is ordered. */
import { Effect } from "effect"
import { movesIn } from "../../../core/diagnosis/timeline/Entries.ts"
import { type Failure, Timeline } from "../../../core/diagnosis/timeline/Timeline.ts"
import { currentOf } from "../../../core/diagnosis/timeline/Timelines.ts"
import { sourceOf } from "../../../core/host/faults/Revision.ts"
import { numbered, type RoomState } from "../../../core/room/Room.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { Recording } from "../../../protocol/Recording.ts"
import { schemaProblem } from "../../../protocol/SchemaProblem.ts"
import type { RoomsError } from "../../../services/clients/RoomsError.ts"
import type { DevHost } from "./DevHost.ts"
import { failureOf, replay } from "./Replaying.ts"

export interface Rerun {
  readonly room: RoomId
  readonly notice: string
  /** Set if the new rules have failed. The room then keeps its moves for the next attempt. */
  readonly failure?: Failure
}

/** Why the game's state does not fit the present rules, or null. */
export const misfitOf = (rules: AnyGame, { game }: RoomState): string | null =>
  schemaProblem(sourceOf(rules)?.State ?? rules.State, game, false)

/** The reason for refusing an action of this event, unless the recording has marked it as refused already. */
const refusalAt = (timeline: Timeline, at: number): string | undefined => {
  const event = timeline.eventAt(at)
  const known = event?._tag === "actions" ? event.failed ?? [] : []
  return timeline.refusals.get(at)?.find(([index]) => known.every(([one]) => one !== index))?.[1]
}

/** A timeline of the recording's events, up to the first move that is refused. */
export const rerunMoves = Effect.fnUntraced(function*({ context, quietly }: DevHost, recording: Recording) {
  const timeline = new Timeline(context.game, recording)
  const moves = movesIn(timeline)
  const reached = yield* replay(quietly, timeline, timeline.last, ({ seq }) => refusalAt(timeline, seq) !== undefined)
  const refusal = reached.state === null ? undefined : refusalAt(timeline, reached.state.seq)
  if (refusal === undefined) {
    const notice = `Reran ${moves} ${moves === 1 ? "move" : "moves"} under the new rules.`
    return { ...reached, timeline, notice }
  }
  timeline.cut(reached.state!.seq - 1)
  const notice = `Reran ${movesIn(timeline)} of ${moves} moves under the new rules, which refuse the next: ${refusal}`
  return { ...yield* replay(quietly, timeline, timeline.last), timeline, notice }
})

/** A recording that begins a new game with the room's seats. */
const restarting = (recording: Recording, state: RoomState, atMs: number): Recording => {
  const { paused: _p, ...from } = { ...state, seq: currentOf(state) }
  return { ...recording, from, events: [numbered({ _tag: "restarted", atMs }, from)], failure: null }
}

export const rerun = Effect.fnUntraced(function*(host: DevHost, room: RoomId): Effect.fn.Return<Rerun, RoomsError> {
  const { game, wallMs } = host.context
  const [before, old] = yield* host.find(room)
  const recording = old.recording(currentOf(before))
  const { events: [event], from } = recording
  const hasStart = from === null || event?._tag === "restarted" || misfitOf(game, from) === null
  const { failure, notice, state, timeline } = yield* rerunMoves(
    host,
    hasStart ? recording : restarting(recording, before, Math.round(wallMs()))
  )
  const cause = `The state of room "${room}" no longer fits.`
  if (failure !== null) {
    return { room, failure, notice: `${cause} Cannot rerun its moves. ${failureOf(failure).detail}` }
  }
  yield* host.replace(room, timeline, state!)
  if (before.paused === undefined) yield* host.play(room, old)
  return {
    room,
    notice: `${cause} ${hasStart ? notice : "Its first moves are not recorded, so a new game has begun."}`
  }
})
