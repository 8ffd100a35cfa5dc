/** Finds positioned objects, scores and the field's size in the view of an arbitrary game. */
import type { Point } from "../../../../browser/scene/Scene.ts"
import { isRecord } from "../../../../protocol/Records.ts"

export interface Thing {
  /** Its path in the view, such as `players.3`. */
  readonly name: string
  /** Its owner, if it is in a record keyed by seat. */
  readonly seat: number | null
  readonly at: Point
}

const pointOf = (value: { readonly [name: string]: unknown }): Point | null =>
  Number.isFinite(value["x"]) && Number.isFinite(value["y"]) ? [value["x"] as number, value["y"] as number] : null

const depthMax = 6

/** Finds every object with an `x` and a `y`. */
export const thingsIn = (
  view: unknown,
  name = "",
  seat: number | null = null,
  depth = 0
): ReadonlyArray<Thing> => {
  if (depth > depthMax || typeof view !== "object" || view === null) return []
  const at = isRecord(view) ? pointOf(view) : null
  if (at !== null) return [{ name, seat, at }]
  return Object.entries(view).flatMap(([key, value]) =>
    thingsIn(
      value,
      name === "" ? key : `${name}.${key}`,
      !Array.isArray(view) && /^\d+$/.test(key) ? Number(key) : seat,
      depth + 1
    )
  )
}

/** Finds scores in a record keyed by seat, either as plain numbers or in a `score` or `points` field. */
export const scoresIn = (view: unknown): ReadonlyArray<{ readonly seat: number; readonly score: number }> => {
  if (!isRecord(view)) return []
  const entries = Object.entries(view)
  const bySeat = entries.length > 0 && entries.every(([key]) => /^\d+$/.test(key))
  if (!bySeat) {
    for (const [, value] of entries) {
      const found = scoresIn(value)
      if (found.length > 0) return found
    }
    return []
  }
  const scores = entries.map(([key, value]) => ({
    seat: Number(key),
    score: isRecord(value) ? value["score"] ?? value["points"] : value
  }))
  return scores.every(({ score }) => Number.isFinite(score))
    ? scores as ReadonlyArray<{ readonly seat: number; readonly score: number }>
    : []
}

/** The bounding box of all objects seen so far. */
export interface Field {
  readonly left: number
  readonly top: number
  readonly right: number
  readonly bottom: number
}

/** Whether a value gives the field's `width` and `height`. One that also has a position is an object instead. */
export const saysSize = (value: unknown): value is { readonly width: number; readonly height: number } =>
  isRecord(value) && pointOf(value) === null && Number.isFinite(value["width"]) && Number.isFinite(value["height"])

/** The field's size, if the view states it. */
export const fieldIn = (view: unknown, depth = 0): Field | null => {
  if (saysSize(view)) return { left: 0, top: 0, right: view.width, bottom: view.height }
  if (depth > depthMax || !isRecord(view)) return null
  for (const value of Object.values(view)) {
    const found = fieldIn(value, depth + 1)
    if (found !== null) return found
  }
  return null
}

export const including = (field: Field | null, things: ReadonlyArray<Thing>): Field | null =>
  things.reduce<Field | null>((before, { at: [x, y] }) => ({
    left: Math.min(before?.left ?? x, x),
    top: Math.min(before?.top ?? y, y),
    right: Math.max(before?.right ?? x, x),
    bottom: Math.max(before?.bottom ?? y, y)
  }), field)
