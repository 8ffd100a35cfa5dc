/**
 * Verifies a replay by applying all its events and comparing every hash, snapshot and the outcome. That proves that the
 * match was possible under the rules. Only a signature could prove that it was really played.
 */
import { decodeBody, encodeBody } from "../../../protocol/Frame.ts"
import { isDefined, readerOf } from "../../../upgrade/FormerRules.ts"
import { firstDifferences, hash } from "../../data/StateHash.ts"
import { setUp } from "../../room/Players.ts"
import { after, hashOf, printOf, type RecordedGame } from "../../room/Recorded.ts"
import { initialGame, type RoomState } from "../../room/Room.ts"
import { continues, eventsOf, hashAt, type Segment } from "../../storage/journal/Segment.ts"
import { applied, decode, NoReplay, type Replay, rulesFor, trailerOf } from "./Replay.ts"

/** The first problem in a replay. `detail` is a complete sentence. */
export interface Flaw {
  readonly kind: "unreadable" | "damaged" | "rules" | "gap" | "outcome" | "saving"
  readonly tick: number
  readonly detail: string
}

export interface Options {
  /**
   * Also applies every segment to a serialised and restored state, as a joining node would.
   * @default false
   */
  readonly twice?: boolean
  /**
   * Continues from the next snapshot if events are missing, although that snapshot cannot be verified.
   * @default false
   */
  readonly allowGaps?: boolean
}

const flaw = (kind: Flaw["kind"], tick: number, detail: string): Flaw => ({ kind, tick, detail })

/**
 * Uses the fingerprints to find the diverging event between the last matching hash (`good`) and the first mismatch
 * (`bad`).
 */
const parted = (game: RecordedGame, segment: Segment, good: RoomState, bad: RoomState): Flaw => {
  for (const { state } of segment.prints.length === 0 ? [] : applied(game, [segment])) {
    if (state.seq <= bad.seq && printOf(state) !== segment.prints[state.seq - segment.first]) {
      return flaw(
        "rules",
        state.clock,
        `At tick ${state.clock} these rules produce a different state from the recorded one.`
      )
    }
  }
  return flaw(
    "rules",
    bad.clock,
    `Between ticks ${good.clock} and ${bad.clock} these rules produce a different state from the recorded one.`
  )
}

const through = (game: RecordedGame, segment: Segment, from: RoomState): RoomState | Flaw => {
  const events = eventsOf(game, segment)
  if (events.length === 0) return flaw("damaged", from.clock + 1, `The events after tick ${from.clock} cannot be read.`)
  let state = from
  let good = from
  for (const event of events) {
    state = after(game, state, event)
    const known = hashAt(segment, event.seq)
    if (known === undefined) continue
    if (known !== hashOf(state)) return parted(game, { ...segment, from }, good, state)
    good = state
  }
  return state
}

/**
 * Whether this is the state of a newly opened room. A node that joined later starts from a snapshot that cannot be
 * verified, and so does a room that the backend has created, imported or restored.
 */
export const isOpening = ({ backend, clock, lineage, migrated, seq }: RoomState): boolean =>
  clock === 0 && lineage[0]!.seq === seq && migrated === undefined && backend === undefined

const beginsRight = (game: RecordedGame, state: RoomState): boolean => {
  try {
    if (!isOpening(state)) return true
    const fresh = { ...state, game: initialGame(game, state, state.options ?? undefined) }
    return hash((state.match === null ? setUp(game, fresh) : fresh).game) === hash(state.game)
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
      `The file is damaged or cut short from tick ${clock + 1} on; everything before that is valid.`
    )
  }
  const [other] = firstDifferences(trailer, trailerOf(game, state), 1)
  if (other === undefined) return null
  const said = JSON.stringify(other.a)
  const found = JSON.stringify(other.b)
  return flaw(
    "outcome",
    clock,
    `At tick ${clock}, its end, it claims ${said} for ${other.path}, but the rules give ${found}.`
  )
}

/**
 * Verifies a replay or a replay file. Returns the first problem, or null if there is none. It takes a few seconds per
 * hour of play. Of a match that was migrated, it verifies the part that this version played.
 * @example
 * ```ts
 * import { verifyReplay } from "hostless/core"
 * import { Pong } from "hostless/games"
 * import { readFileSync } from "node:fs"
 *
 * const flaw = verifyReplay(Pong, readFileSync("final.hostless-replay"))
 * console.log(flaw?.detail ?? "OK")
 * ```
 */
export const verify = (rules: RecordedGame, given: Replay | Uint8Array, options: Options = {}): Flaw | null => {
  const own = isDefined(rules) ? readerOf(rules) : rules
  const replay = given instanceof Uint8Array ? decode(own, given) : given
  if (replay instanceof NoReplay) return flaw("unreadable", 0, `The file ${replay.detail}.`)
  const game = rulesFor(own, replay)
  let state = replay.segments[0]!.from!
  if (!beginsRight(game, state)) {
    return flaw("rules", 0, "At tick 0 these rules begin with a different state from the recorded one.")
  }
  for (const [at, segment] of replay.segments.entries()) {
    if (at > 0 && !continues(replay.segments[at - 1]!, segment)) {
      const next = segment.from!
      const detail =
        `The snapshot of tick ${next.clock} does not follow from tick ${state.clock}: either the node missed events or the snapshot is forged.`
      if (options.allowGaps !== true) return flaw("gap", state.clock + 1, detail)
      state = next
    } else if (segment.first !== state.seq + 1) {
      // The entry of a change of rules has the same hash, which does not cover these.
      const { options, secret, seed } = state
      state = { ...segment.from!, options, seed, ...(secret && { secret }) }
    }
    const saved = options.twice === true ? decodeBody(encodeBody(state, "msgpack")) as RoomState : null
    const end = through(game, segment, state)
    if ("kind" in end) return end
    const again = saved === null ? end : through(game, segment, saved)
    if ("kind" in again) {
      return flaw("saving", again.tick, `At tick ${again.tick} a saved and restored state diverges from the original.`)
    }
    state = end
  }
  return atEnd(game, replay, state)
}
