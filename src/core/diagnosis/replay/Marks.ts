/** Finds the notable moments of a replay, for the timeline and `hostless replay show`. */
import type { Mark } from "../../../protocol/Showing.ts"
import type { RecordedGame } from "../../room/Recorded.ts"
import { type RoomState, standingsOf } from "../../room/Room.ts"
import { continues } from "../../storage/journal/Segment.ts"
import type { Replay } from "./Replay.ts"
import { ReplayCursor } from "./ReplayCursor.ts"

/** The interval between score checks, in ticks. */
const scoresEvery = 10

const nameIn = ({ seats }: RoomState, seat: number): string =>
  seats.find((one) => one.seat === seat)?.profile.name ?? ""

/** A mark for each player who scored or won between two states. */
const gains = (game: RecordedGame, before: RoomState, state: RoomState): ReadonlyArray<Mark> => {
  const known = before.game === state.game ? [] : standingsOf(game, before)
  return (known.length === 0 ? [] : standingsOf(game, state)).flatMap(({ gamesWon, score, seat }) => {
    const was = known.find((one) => one.seat === seat)
    const kind = was === undefined ? null : gamesWon > was.gamesWon ? "won" : score > was.score ? "point" : null
    return kind === null ? [] : [{ kind, clock: state.clock, who: nameIn(state, seat) }]
  })
}

/** Yields the marks in order. It also yields null regularly, so that the caller can spread the work over time. */
export function* marksOf(game: RecordedGame, replay: Pick<Replay, "segments">): Generator<Mark | null> {
  const cursor = new ReplayCursor(game, replay)
  const gaps = new Set(
    replay.segments.slice(1).flatMap((next, at) => continues(replay.segments[at]!, next) ? [] : next.first)
  )
  let before = cursor.state
  let scored = cursor.state
  for (let event = cursor.step(); event !== null; before = cursor.state, event = cursor.step()) {
    const { state } = cursor
    const { clock } = state
    if (event.seq !== before.seq + 1 && gaps.has(event.seq)) yield { kind: "gap", clock, who: "" }
    if (event._tag === "seated") yield { kind: "joined", clock, who: event.profile.name }
    if (event._tag === "left" || event._tag === "away") {
      yield { kind: event._tag, clock, who: nameIn(before, event.seat) }
    }
    if (event._tag === "reigned") yield { kind: event.cause, clock, who: "" }
    if (clock - scored.clock < scoresEvery && clock < cursor.last) continue
    yield* gains(game, scored, state)
    scored = state
    yield null
  }
}
