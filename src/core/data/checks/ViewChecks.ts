/**
 * Validates the large views of a game with secrets at the cost of their changes. An object is skipped if it has passed
 * the same schema in the reader's previous view, or in another view of the same state.
 *
 * Rules that mutate such an object could add a secret to it. A packed delta carries only the fields of the schema, and
 * every other message must pass `maySend`, which relies on no earlier check of what it contains.
 */
import type { Schema } from "effect"
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import { fitsExactly } from "../ClientValues.ts"
import { weightOf } from "../codec/Weight.ts"
import { apply, diff } from "../Delta.ts"
import { exactChangeGuard, type Passed } from "./ChangeValidation.ts"
import { generatedViewCheck } from "./GeneratedViewCheck.ts"

type AnySchema = Schema.Schema.AnyNoContext

/** Views are checked whole until those of one state weigh this much. */
const largeWeightMin = 8 * 1024

/** The schemas of views that have changed after their check. Such views are checked whole, which reports the field. */
const mutated = new WeakSet<AnySchema>()

/** The checks of one room. */
export class ViewChecks {
  private readonly previous = new Map<SeatId | null, { readonly schema: AnySchema; readonly view: unknown }>()
  private passed: Passed = new Map()
  private state: RoomState | null = null
  private weight = 0
  private isLarge = false

  /** A check for the seat's private view of this state, or with null for the shared view. */
  of(state: RoomState, seat: SeatId | null): typeof fitsExactly {
    return (schema, view) => {
      if (state !== this.state) this.turnTo(state)
      const weight = this.isLarge ? NaN : generatedViewCheck(schema)(view)
      const known = this.previous.get(seat)
      const fits = this.isLarge && !mutated.has(schema)
        ? exactChangeGuard(schema)(view, known?.schema === schema ? known.view : undefined, this.passed)
        : !Number.isNaN(weight) || fitsExactly(schema, view)
      if (!fits) return false
      this.isLarge ||= (this.weight += weight || weightOf(view)) >= largeWeightMin
      if (this.isLarge) this.previous.set(seat, { schema, view })
      return true
    }
  }

  private turnTo(state: RoomState): void {
    // `clear` would chain V8's tables together, and keep their views alive until a full collection.
    this.passed = new Map()
    this.weight = 0
    // Players come and go.
    if (this.previous.size > 2 * state.seats.length + 1) this.previous.clear()
    this.state = state
  }
}

/** With a copy of the patch, every object that it changes or contains is a new one. */
const fitsAsPatch = (schema: AnySchema, view: unknown, base: unknown): boolean =>
  exactChangeGuard(schema)(apply(base, structuredClone(diff(base, view, "edits"))), base)

/** A filter may throw, and so does `diff` for some keys. */
const holds = (check: () => boolean): boolean => {
  try {
    return check()
  } catch {
    return false
  }
}

/**
 * Checks a view again just before it is sent whole, or as a patch against `base`. Without a schema, there are no
 * secrets.
 */
export const maySend = (schema: AnySchema | undefined, view: unknown, base?: unknown): boolean => {
  if (schema === undefined || view === null) return true
  if (base != null && holds(() => fitsAsPatch(schema, view, base))) return true
  if (holds(() => fitsExactly(schema, view))) return true
  mutated.add(schema)
  return false
}
