/** Checks that other nodes and the disk could take a room's next state. It looks only at the objects that have changed. */
import type { Schema } from "effect"
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import { bodyBytesMax, encodeBody } from "../../../protocol/Frame.ts"
import { schemaProblem, withoutValue } from "../../../protocol/SchemaProblem.ts"
import { hasSecrets } from "../../../protocol/View.ts"
import { changeGuard, exactChangeGuard } from "../../data/checks/ChangeValidation.ts"
import { generatedChecks } from "../../data/checks/GeneratedCheck.ts"
import { growthOf } from "../../data/checks/Growth.ts"
import { findNotPlain, stateDepthMax, statePath } from "../../data/Plain.ts"
import type { AnyRules } from "../../room/Rules.ts"
import { sourceOf } from "./Revision.ts"

export interface CheckedRules extends AnyRules {
  readonly State?: Schema.Schema.AnyNoContext
}

/** A snapshot must fit into one message. The margin is for the seats and receipts that a room gains without its rules. */
export const stateBytesMax = bodyBytesMax - 64 * 1024

/** A shard's copy wraps a state in two more levels than a file does. */
const depthMax = stateDepthMax - 2

const generatedCheck = /* @__PURE__ */ generatedChecks(depthMax)

/** Every change is charged this much, so that what a room gains without its rules is measured from time to time. */
const changeBytes = 256

const sizeOf = (state: RoomState): number => encodeBody(state, "msgpack").length

/** The lists to which the rules add with their commands, and the keys of the backend. */
const lists = ["outbox", "events", "seatEvents", "backend"] as const

const growthOfList = (list: unknown, before: unknown): number =>
  list === before || list === undefined ? 0 : changeBytes + (growthOf(list, before, stateDepthMax) || 0)

export class StateCheck {
  /**
   * For each room's last game state, how much the room may grow before it has to be measured again. A lineage keeps its identity
   * while one host has the room in memory.
   */
  private readonly margins = new WeakMap<RoomState["lineage"], { game: unknown; bytes: number }>()
  private last: { readonly game: unknown; readonly before: unknown; readonly bytes: number } | null = null

  /** `onExtraField` is called with each valid game state that has gained a field which `State` does not name. */
  constructor(
    private readonly rules: CheckedRules,
    private readonly bytesMax: number,
    private readonly onExtraField?: (game: unknown) => void
  ) {}

  /** Throws an error that names the problem. */
  check(state: RoomState, before: RoomState | null): void {
    const isSame = before !== null && state.game === before.game
    const growth = (isSame ? 0 : changeBytes + this.checkGame(state.game, before?.game))
      + growthOfList(state.outbox, before?.outbox) + growthOfList(state.backend, before?.backend)
      + growthOfList(state.events, before?.events) + growthOfList(state.seatEvents, before?.seatEvents)
    if (growth > 0 && this.bytesMax < Infinity) this.checkSize(state, before, growth)
  }

  /** The first part of `check`, which keeps its result. It never throws: `check` reports the problem. */
  readonly confirms = (game: unknown, before: unknown): boolean => {
    try {
      this.last = { game, before, bytes: this.generated(game, before) }
      return !Number.isNaN(this.last.bytes)
    } catch {
      return false
    }
  }

  private generated(game: unknown, before: unknown): number {
    const State = sourceOf(this.rules)?.State ?? this.rules.State
    return State === undefined || this.onExtraField ? NaN : generatedCheck(State)(game, before)
  }

  private checkGame(game: unknown, before: unknown): number {
    const State = sourceOf(this.rules)?.State ?? this.rules.State
    const { last } = this
    const confirmed = last !== null && last.game === game && last.before === before
      ? last.bytes
      : this.generated(game, before)
    this.last = null
    if (!Number.isNaN(confirmed)) return confirmed
    const growth = growthOf(game, before, depthMax)
    if (Number.isNaN(growth)) {
      const { path, what } = findNotPlain(game) ?? { path: [], what: `nested more than ${depthMax} deep` }
      throw new TypeError(`${statePath(path)} is ${what}, which is not plain data.`)
    }
    if (State === undefined || (this.onExtraField && exactChangeGuard(State)(game, before))) return growth
    if (changeGuard(State)(game, before)) {
      this.onExtraField?.(game)
      return growth
    }
    const problem = `The state does not match the State schema: ${schemaProblem(State, game)}`
    throw new TypeError(hasSecrets(this.rules) ? withoutValue(problem) : problem)
  }

  private checkSize(state: RoomState, before: RoomState | null, growth: number): void {
    const margin = this.margins.get(state.lineage)
    if (margin !== undefined && margin.game === before?.game && (margin.bytes -= growth) >= 0) {
      margin.game = state.game
      return
    }
    const bytes = sizeOf(state)
    // A room that is over the limit already may stay as it is, or shrink.
    const isLarger = (): boolean =>
      before === null || bytes > sizeOf({ ...state, game: before.game, ...listsOf(before) })
    if (bytes > this.bytesMax && isLarger()) {
      throw new RangeError(`The room's state is too large: it has ${bytes} bytes, and the limit is ${this.bytesMax}.`)
    }
    this.margins.set(state.lineage, { game: state.game, bytes: (this.bytesMax - bytes) / 2 })
  }
}

const listsOf = (state: RoomState): Partial<RoomState> =>
  Object.fromEntries(lists.flatMap((list) => state[list] === undefined ? [] : [[list, state[list]]]))
