/**
 * Whether a replay is what the rules make of its inputs: every event is folded, and every hash, snapshot and the outcome compared. That
 * proves a match to be possible. That it was played so only a signature could prove.
 */
import { decodeBody, encodeBody } from "../../protocol/Frame.ts"
import { after, hashOf, printOf, type RecordedGame } from "../journal/Recorded.ts"
import { eventsOf, goesOn, hashAt, type Segment } from "../journal/Segment.ts"
import type { RoomState } from "../Room.ts"
import { firstDifferences, hash } from "../StateHash.ts"
import { decode, folded, NoReplay, type Replay, trailerOf } from "./Replay.ts"

/** The first thing that is wrong. `detail` is a sentence. */
export interface Flaw {
  readonly kind: "unreadable" | "damaged" | "rules" | "gap" | "outcome" | "saving"
  readonly tick: number
  readonly detail: string
}

export interface Options {
  /** Folds everything a second time from states that were saved and loaded, as a node that joins does. Default: no. */
  readonly twice?: boolean
  /** Goes on with the next snapshot where events are missing, though nothing proves that snapshot. Default: no. */
  readonly allowGaps?: boolean
}

const flaw = (kind: Flaw["kind"], tick: number, detail: string): Flaw => ({ kind, tick, detail })

/** A hash has differed at `bad`, and was right at `good`: prints tell the event in between. */
const parted = (game: RecordedGame, segment: Segment, good: RoomState, bad: RoomState): Flaw => {
  for (const { state } of segment.prints.length === 0 ? [] : folded(game, [segment])) {
    if (state.seq <= bad.seq && printOf(state) !== segment.prints[state.seq - segment.first]) {
      return flaw(
        "rules",
        state.clock,
        `At tick ${state.clock} these rules come to another state than the recorded one.`
      )
    }
  }
  return flaw(
    "rules",
    bad.clock,
    `Between ticks ${good.clock} and ${bad.clock} these rules come to another state than the recorded one.`
  )
}

const through = (game: RecordedGame, segment: Segment, from: RoomState): RoomState | Flaw => {
  const events = eventsOf(game, segment)
  if (events.length === 0) return flaw("damaged", from.clock + 1, `The events after tick ${from.clock} cannot be read.`)
  let [state, good] = [from, from]
  for (const event of events) {
    state = after(game, state, event)
    const known = hashAt(segment, event.seq)
    if (known === undefined) continue
    if (known !== hashOf(state)) return parted(game, { ...segment, from }, good, state)
    good = state
  }
  return state
}

/** Whether it is the state of a room that has just been opened. A node that joined later begins with a snapshot that nothing proves. */
export const isOpening = ({ clock, lineage, seq }: RoomState): boolean => clock === 0 && lineage[0]!.seq === seq

const beginsRight = (game: RecordedGame, state: RoomState): boolean => {
  try {
    return !isOpening(state) || hash(game.initial(state.seed, state.options ?? undefined)) === hash(state.game)
  } catch {
    return false
  }
}

const atEnd = (game: RecordedGame, { trailer }: Replay, state: RoomState): Flaw | null => {
  const { clock } = state
  if (trailer === null) {
    return flaw(
      "damaged",
      clock + 1,
      `The file is damaged or cut short from tick ${clock + 1} on; all before that is sound.`
    )
  }
  const [other] = firstDifferences(trailer, trailerOf(game, state), 1)
  if (other === undefined) return null
  const [said, found] = [JSON.stringify(other.a), JSON.stringify(other.b)]
  return flaw(
    "outcome",
    clock,
    `At tick ${clock}, its end, it claims ${said} for ${other.path}; the rules come to ${found}.`
  )
}

/**
 * The first flaw of a replay or of its file; null where there is none. Some seconds for an hour of play.
 *
 * @example
 * assert.strictEqual(verify(game, readFileSync("final.hostless-replay")), null)
 */
export const verify = (game: RecordedGame, given: Replay | Uint8Array, options: Options = {}): Flaw | null => {
  const replay = given instanceof Uint8Array ? decode(game, given) : given
  if (replay instanceof NoReplay) return flaw("unreadable", 0, `The file ${replay.detail}.`)
  let state = replay.segments[0]!.from!
  if (!beginsRight(game, state)) {
    return flaw("rules", 0, "At tick 0 these rules begin with another state than the recorded one.")
  }
  for (const [at, segment] of replay.segments.entries()) {
    if (at > 0 && !goesOn(replay.segments[at - 1]!, segment)) {
      const next = segment.from!
      const detail =
        `The snapshot of tick ${next.clock} does not follow from tick ${state.clock}: the node had missed events, or it is forged.`
      if (options.allowGaps !== true) return flaw("gap", state.clock + 1, detail)
      state = next
    }
    const saved = options.twice === true ? decodeBody(encodeBody(state, "msgpack")) as RoomState : null
    const end = through(game, segment, state)
    if ("kind" in end) return end
    const again = saved === null ? end : through(game, segment, saved)
    if ("kind" in again) {
      return flaw("saving", again.tick, `At tick ${again.tick} a state that was saved and loaded goes on otherwise.`)
    }
    state = end
  }
  return atEnd(game, replay, state)
}
