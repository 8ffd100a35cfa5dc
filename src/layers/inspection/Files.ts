/** Saves a dev room's position, and loads a saved position or a failure into it. */
import { Effect } from "effect"
import { misfitsIn } from "../../core/diagnosis/timeline/Misfits.ts"
import { Timeline } from "../../core/diagnosis/timeline/Timeline.ts"
import { currentOf } from "../../core/diagnosis/timeline/Timelines.ts"
import { pinned, unpinned } from "../../core/diagnosis/timeline/Travel.ts"
import { Cursor } from "../../core/host/recording/Cursor.ts"
import { recordedFailure } from "../../core/host/recording/Failures.ts"
import type { AnyGame } from "../../games/Game.ts"
import { readable, type RoomId } from "../../protocol/Ids.ts"
import type { Controlled, ControlRequest } from "../../protocol/Inspection.ts"
import type { Recording } from "../../protocol/Recording.ts"
import { readRecording, writeRecording } from "../../protocol/RecordingFile.ts"
import { RoomsError } from "../../services/clients/RoomsError.ts"
import type { DevHost } from "./DevHost.ts"
import { failureOf, replay, stateAt } from "./Replaying.ts"
import { misfitOf, rerunMoves } from "./Rerunning.ts"

const unusable = (problem: string): RoomsError =>
  new RoomsError({ reason: "invalid", field: "file", detail: readable(problem) })

const warningOf = (game: AnyGame, { events, failure }: Recording): string | null => {
  const { length } = [...events, failure?.event].flatMap((event) => misfitsIn(game, event))
  return length === 0 ? null : `Your Action schema refuses ${length} of the file's actions.`
}

export const save = Effect.fnUntraced(function*(host: DevHost, room: RoomId) {
  const [state, timeline] = yield* host.find(room)
  const at = currentOf(state)
  const { game: { version }, wallMs } = host.context
  const recording = { ...timeline.recording(at), version, atMs: Math.round(wallMs()) }
  return { file: writeRecording(pinned(recording, yield* stateAt(host.quietly, timeline, at))) }
})

/** The file's timeline and its last state under the present rules. */
const open = Effect.fnUntraced(function*(host: DevHost, file: Recording) {
  const [{ context: { game }, quietly }, [recording, position]] = [host, unpinned(file)]
  const { events, from, version } = recording
  if (from === null && events.length === 0) {
    const { failure } = new Cursor(game, recording).retry()
    return yield* failure
      ? failureOf(failure)
      : unusable("The file has no position, because its room failed to open. That is fixed.")
  }
  const timeline = new Timeline(game, recording)
  const edition = `was recorded with version ${version} of the game`
  if (position !== null && misfitOf(game, position) === null) timeline.keep(position, timeline.last)
  else {
    const misfit = from === null || events[0]?._tag === "restarted" ? null : misfitOf(game, from)
    if (misfit !== null) {
      return yield* unusable(`The file ${edition}, and its state does not fit these rules: ${misfit}`)
    }
    if (position !== null) return yield* rerunMoves(host, recording)
  }
  const notice = version === game.version ? null : `The file ${edition}, but this is version ${game.version}.`
  return { ...yield* replay(quietly, timeline, timeline.last), timeline, notice }
})

export const load = Effect.fnUntraced(
  function*(host: DevHost, room: RoomId, { file }: ControlRequest<"load">): Effect.fn.Return<Controlled, RoomsError> {
    const [{ game }, recording] = [host.context, readRecording(file)]
    if (typeof recording === "string") return yield* unusable(recording)
    if (recording.game !== game.name) {
      return yield* unusable(`The file belongs to ${recording.game}, not to ${game.name}.`)
    }
    const { failure, state, timeline, ...opened } = yield* open(host, recording)
    if (state === null) return yield* failureOf(failure!)
    if ((state.match === null) !== (game.match === undefined)) {
      return yield* unusable(`The file belongs to a game ${state.match === null ? "without" : "with"} matches.`)
    }
    if (failure !== null) {
      timeline.cut(state.seq)
      timeline.failure = recordedFailure({ ...failure, result: "refused" })
    }
    yield* host.open(room)
    const result = failure ? `These rules fail before the end of the file, in ${failure.rule}.` : opened.notice
    const notice = [warningOf(game, recording), result].filter(Boolean).join(" ")
    return { current: currentOf(yield* host.replace(room, timeline, state, true)), ...(notice && { notice }) }
  }
)
