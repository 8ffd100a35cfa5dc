/**
 * Finds where two replays of one room diverge, or where a node diverged from its host. Only the events near that point
 * are applied.
 */
import type { Event } from "../../../protocol/Event.ts"
import type { Desync } from "../../../protocol/Journal.ts"
import { type Difference, firstDifferences, isContainer, own } from "../../data/StateHash.ts"
import { differencesOf, ownState } from "../../room/context/OwnState.ts"
import { hashOf, printOf, type RecordedGame } from "../../room/Recorded.ts"
import type { RoomState } from "../../room/Room.ts"
import { ticksOf } from "../../room/Stepless.ts"
import { eventsOf, hashAt, type Segment } from "../../storage/journal/Segment.ts"
import { applied, type Replay } from "./Replay.ts"

type Both<A> = readonly [a: A, b: A]

export interface Parting {
  /** The first tick at which they differ. */
  readonly tick: number
  /** The event that each side applied there, including a tick's inputs. */
  readonly events: Both<Event>
  /**
   * The first differing fields, as of tick `fieldsAt`. That is later than `tick` if only a later snapshot has the
   * diverged state.
   */
  readonly fields: ReadonlyArray<Difference>
  readonly fieldsAt: number
  /**
   * The generator before the event, and on each side at `fieldsAt`: the state's `random` field, or else that of `ctx.random`.
   */
  readonly generator: { readonly before: unknown; readonly after: Both<unknown> }
}

const fieldsMax = 8

const generatorOf = ({ game }: RoomState): unknown =>
  [ownState(game), game].map((state) => isContainer(state) ? own(state, "random") : undefined).find(Boolean)

const partingOf = (before: RoomState, events: Both<Event>, [a, b]: Both<RoomState>): Parting => ({
  tick: before.clock + ticksOf(events[0]),
  events,
  fields: differencesOf(a, b, fieldsMax),
  fieldsAt: a.clock,
  generator: { before: generatorOf(before), after: [generatorOf(a), generatorOf(b)] }
})

/** The divergence in a node's desync report. Side `a` is the node and side `b` is its host. */
export const ofDesync = ({ before, event, ours, theirs }: Desync): Parting =>
  partingOf(before, [event, event], [ours, theirs])

const printAt = ({ first, prints }: Segment, seq: number): number | undefined => prints[seq - first]

const differ = (a: number | undefined, b: number | undefined): boolean => a !== undefined && b !== undefined && a !== b

const isSame = (a: Event | undefined, b: Event | undefined): boolean =>
  a?._tag === "tick" && b?._tag === "tick"
    ? a.inputs === b.inputs || JSON.stringify(a.inputs) === JSON.stringify(b.inputs)
    : firstDifferences(a, b, 1).length === 0

/**
 * The number of the first differing event, null if none differs, or -1 if the replays share no event. It scans linearly
 * because diverged states can converge again, as in Pong after a serve, which would mislead a bisection.
 */
const firstOther = (game: RecordedGame, a: Replay, b: Replay): number | null => {
  let none: -1 | null = -1
  let ofA: ReadonlyArray<Event> | undefined
  let ofB: ReadonlyArray<Event> | undefined
  for (let i = 0, j = 0; i < a.segments.length && j < b.segments.length;) {
    const x = a.segments[i]!
    const y = b.segments[j]!
    for (let seq = Math.max(x.first, y.first); seq <= Math.min(x.last, y.last); seq++) {
      none = null
      ofA ??= eventsOf(game, x)
      ofB ??= eventsOf(game, y)
      const isOther = differ(printAt(x, seq), printAt(y, seq)) || differ(hashAt(x, seq), hashAt(y, seq))
      if (isOther || !isSame(ofA[seq - x.first], ofB[seq - y.first])) return seq
    }
    if (x.last <= y.last) {
      i++
      ofA = undefined
    }
    if (y.last <= x.last) {
      j++
      ofB = undefined
    }
  }
  return none
}

const appliedAt = (game: RecordedGame, { segments }: Replay, seq: number) => {
  const start = segments.findLastIndex(({ first, from }) => from !== null && first <= seq)
  for (const step of applied(game, segments.slice(start))) if (step.event.seq >= seq) return step
  return undefined
}

/** Whether the locally computed state matches what the replay recorded. */
const agrees = ({ segments }: Replay, state: RoomState): boolean => {
  const segment = segments.find(({ last }) => last >= state.seq)!
  return !differ(printAt(segment, state.seq), printOf(state)) && !differ(hashAt(segment, state.seq), hashOf(state))
}

/**
 * Compares two replays. Returns `same` if they agree wherever they overlap, and `unrelated` if they share no readable
 * event.
 */
export const diff = (game: RecordedGame, a: Replay, b: Replay): Parting | "same" | "unrelated" => {
  const seq = a.segments[0]!.from!.seed === b.segments[0]!.from!.seed ? firstOther(game, a, b) : -1
  if (seq === null) return "same"
  const [x, y] = seq < 0 ? [] : [appliedAt(game, a, seq), appliedAt(game, b, seq)]
  if (x === undefined || y === undefined) return "unrelated"
  // A result that another machine computed differently cannot be reproduced here, so use that replay's next snapshot.
  const odd = !agrees(a, x.state) ? a : !agrees(b, y.state) ? b : null
  const next = odd?.segments.find(({ first, from }) => from !== null && first > seq)?.first
  const [p, q] = next === undefined ? [] : [appliedAt(game, a, next)?.before, appliedAt(game, b, next)?.before]
  return partingOf(x.before, [x.event, y.event], p !== undefined && q?.seq === p.seq ? [p, q] : [x.state, y.state])
}
