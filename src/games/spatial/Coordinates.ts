/** The numbers that a search is given, and their checks. */

/** A place in the plane. */
export interface Position {
  readonly x: number
  readonly y: number
}

/** A rectangle, including its edges. */
export interface Box {
  readonly minX: number
  readonly minY: number
  readonly maxX: number
  readonly maxY: number
}

/** Differences of whole numbers up to this size are exact, and no square overflows. */
export const coordinateMax = 1e15

const isCoordinate = (value: unknown): value is number => typeof value === "number" && Math.abs(value) <= coordinateMax

export const isPosition = (value: Position | null | undefined): boolean =>
  isCoordinate(value?.x) && isCoordinate(value.y)

const invalid = (name: string, value: unknown, least = "-1e15"): RangeError => {
  const shown = typeof value === "number" || value == null ? value : `of type ${typeof value}`
  return new RangeError(`Spatial: ${name} is ${shown}, but must be a number from ${least} to 1e15.`)
}

export const invalidPosition = (name: string, value: Position | null | undefined): RangeError =>
  isCoordinate(value?.x) ? invalid(`y of ${name}`, value.y) : invalid(`x of ${name}`, value?.x)

export const checkCoordinate = (name: string, value: unknown): void => {
  if (!isCoordinate(value)) throw invalid(name, value)
}

export const checkRadius = (radius: unknown): void => {
  if (!isCoordinate(radius) || radius < 0) throw invalid("the radius", radius, "0")
}
