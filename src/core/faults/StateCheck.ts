/** Checks that other nodes and the disk could take a room's next state. It looks only at the objects that have changed. */
import type { Schema } from "effect"
import { changeGuard } from "../../protocol/ChangeValidation.ts"
import { roomsMax, type RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import { bodyBytesMax, encodeBody } from "../../protocol/Frame.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { schemaProblem, withoutValue } from "../../protocol/SchemaProblem.ts"
import { hasSecrets } from "../../protocol/View.ts"
import { setBounded } from "../BoundedMap.ts"
import { findNotPlain, kindOf, stateDepthMax, statePath } from "../Plain.ts"
import type { AnyRules } from "../Rules.ts"
import { sourceOf } from "./Revision.ts"

export interface CheckedRules extends AnyRules {
  readonly State?: Schema.Schema.AnyNoContext
}

/** A snapshot must fit into one message. The margin is for the seats and receipts that a room gains without its rules. */
export const stateBytesMax = bodyBytesMax - 64 * 1024

/** A shard's copy wraps a state in two more levels than a file does. */
const depthMax = stateDepthMax - 2

type Parts = { readonly [key: string]: unknown }

const none: Parts = Object.create(null)

/** An upper bound on the bytes that the value has gained over `before`. NaN if it is not plain data. */
const growthOf = (value: unknown, before: unknown, depthLeft: number): number => {
  if (typeof value === "number" || typeof value === "boolean" || value === null) return 9
  if (typeof value === "string") return 5 + 3 * value.length
  if (typeof value !== "object") return NaN
  if (value instanceof Uint8Array) return 5 + value.length
  const isList = Array.isArray(value)
  if (depthLeft === 0 || (!isList && Object.getPrototypeOf(value) !== Object.prototype && kindOf(value) !== null)) {
    return NaN
  }
  const isAlike = typeof before === "object" && before !== null && Array.isArray(before) === isList
  const known = isAlike ? before as Parts : none
  let bytes = 5
  if (isList) {
    for (let at = 0; at < value.length && bytes >= 0; at++) {
      const part: unknown = value[at]
      if (part === undefined || part !== known[at]) bytes += growthOf(part, known[at], depthLeft - 1)
    }
    return bytes
  }
  for (const key in value) {
    const part = (value as Parts)[key]
    // Counting a number again is cheaper than looking up its earlier value.
    if (typeof part === "number" && key !== "__proto__") {
      bytes += 14 + 3 * key.length
      continue
    }
    const old = known[key]
    // A new key such as "constructor" finds an inherited function in `before`.
    if (part === old && part !== undefined && typeof part !== "function" && key !== "__proto__") continue
    bytes += key === "__proto__" ? NaN : 5 + 3 * key.length + growthOf(part, old, depthLeft - 1)
    if (Number.isNaN(bytes)) break
  }
  return bytes
}

const sizeOf = (state: RoomState): number => encodeBody(state, "msgpack").length

/** The lists to which the rules add with their commands, and the keys of the backend. */
const lists = ["outbox", "events", "seatEvents", "backend"] as const

const guards = new WeakMap<object, ReturnType<typeof changeGuard>>()

export class StateCheck {
  /** For each room's last game state, how much the room may grow before it has to be measured again. */
  private readonly margins = new Map<RoomId, { game: unknown; bytes: number }>()

  constructor(private readonly rules: CheckedRules, private readonly bytesMax: number) {}

  /** Throws an error that names the problem. */
  check(state: RoomState, before: RoomState | null): void {
    let growth = before !== null && state.game === before.game ? 0 : this.checkGame(state.game, before?.game)
    for (const list of lists) {
      if (state[list] !== before?.[list]) growth += growthOf(state[list], before?.[list], stateDepthMax) || 0
    }
    if (growth > 0 && this.bytesMax < Infinity) this.checkSize(state, before, growth)
  }

  /** Releases what is known of the other rooms. */
  keepOnly(rooms: ReadonlySet<RoomId>): void {
    for (const room of this.margins.keys()) if (!rooms.has(room)) this.margins.delete(room)
  }

  private checkGame(game: unknown, before: unknown): number {
    const growth = growthOf(game, before, depthMax)
    if (Number.isNaN(growth)) {
      const { path, what } = findNotPlain(game) ?? { path: [], what: `nested more than ${depthMax} deep` }
      throw new TypeError(`${statePath(path)} is ${what}, which is not plain data.`)
    }
    const State = sourceOf(this.rules)?.State ?? this.rules.State
    if (State === undefined || (guards.get(State) ?? guards.set(State, changeGuard(State)).get(State)!)(game, before)) {
      return growth
    }
    const problem = `The state does not match the State schema: ${schemaProblem(State, game)}`
    throw new TypeError(hasSecrets(this.rules) ? withoutValue(problem) : problem)
  }

  private checkSize(state: RoomState, before: RoomState | null, growth: number): void {
    const margin = this.margins.get(state.room)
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
    setBounded(this.margins, state.room, { game: state.game, bytes: (this.bytesMax - bytes) / 2 }, roomsMax)
  }
}

const listsOf = (state: RoomState): Partial<RoomState> =>
  Object.fromEntries(lists.flatMap((list) => state[list] === undefined ? [] : [[list, state[list]]]))
