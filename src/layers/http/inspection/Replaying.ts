/** Computes the states of a timeline in short turns, so that the node keeps ticking and its peers keep hearing from it. */
import { Effect } from "effect"
import { describe } from "../../../core/data/text/Thrown.ts"
import type { Failure, Timeline } from "../../../core/diagnosis/timeline/Timeline.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"

/** Runs rules for the inspector's sake, so that their logs and times do not count as play. */
export type Quietly = <A>(run: () => A) => A

export interface Reached {
  /** The wanted state, or the last one before a failure or a stop. */
  readonly state: RoomState | null
  readonly failure: Failure | null
}

const turnNs = 5_000_000n
const eventsAtOnceMax = 256

export const failureOf = ({ rule, thrown }: Failure): RoomsError =>
  new RoomsError({ reason: "failed", detail: `${rule} has failed: ${describe(thrown, 1)}` })

/** `stops` sees at least the state after each batch of actions. */
export const replay = Effect.fnUntraced(function*(
  quietly: Quietly,
  timeline: Timeline,
  at: number,
  stops: (state: RoomState) => boolean = () => false
): Effect.fn.Return<Reached> {
  const clock = yield* Effect.clock
  let count = 1
  for (let sinceNs = clock.unsafeCurrentTimeNanos();;) {
    const state = timeline.nearest(at)
    if (state !== null && (state.seq >= Math.min(at, timeline.last) || stops(state))) return { state, failure: null }
    const beganNs = clock.unsafeCurrentTimeNanos()
    const failure = quietly(() => timeline.advance(at, count))
    const isQuick = clock.unsafeCurrentTimeNanos() - beganNs < turnNs
    count = isQuick ? Math.min(2 * count, eventsAtOnceMax) : Math.ceil(count / 2)
    if (failure !== null) return { state: timeline.nearest(at), failure }
    if (clock.unsafeCurrentTimeNanos() - sinceNs < turnNs) continue
    yield* Effect.sleep(1)
    sinceNs = clock.unsafeCurrentTimeNanos()
  }
})

export const stateAt = (quietly: Quietly, timeline: Timeline, at: number): Effect.Effect<RoomState, RoomsError> =>
  Effect.flatMap(
    replay(quietly, timeline, at),
    ({ failure, state }) => failure === null ? Effect.succeed(state!) : failureOf(failure)
  )

/**
 * Runs all of a timeline's events again. The timeline itself keeps the states that really occurred, in which a fix of an earlier
 * rule does not show.
 */
export const replayAfresh = (quietly: Quietly, timeline: Timeline): Effect.Effect<Reached & { timeline: Timeline }> => {
  const fresh = timeline.withoutStates()
  return Effect.map(replay(quietly, fresh, fresh.last), (reached) => ({ ...reached, timeline: fresh }))
}
