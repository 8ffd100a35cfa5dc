/**
 * Finds the objects of a list or record that lie in a circle or a rectangle. The first search indexes a collection, and
 * further searches of that same collection use the index. Results are deterministic, so `step` may use them too.
 * @example
 * ```ts
 * privateView: (state, seat) => ({ food: Spatial.near(state.food, state.players[seat], 400) })
 * ```
 */
import {
  type Box,
  checkCoordinate,
  checkRadius,
  invalidPosition,
  isPosition,
  type Position
} from "./spatial/Coordinates.ts"
import { type Collection, Index } from "./spatial/Index.ts"

export type { Box, Position } from "./spatial/Coordinates.ts"

/** The searches for one kind of object. Each returns the collection's own objects, in the collection's order. */
export interface Searches<Kind> {
  readonly near: {
    <A extends Kind>(list: ReadonlyArray<A>, centre: Position, radius: number): Array<A>
    <A extends Kind>(record: { readonly [key: string]: A }, centre: Position, radius: number): Record<string, A>
  }
  readonly inBox: {
    <A extends Kind>(list: ReadonlyArray<A>, box: Box): Array<A>
    <A extends Kind>(record: { readonly [key: string]: A }, box: Box): Record<string, A>
  }
}

/**
 * Creates `near` and `inBox` for objects that keep their position elsewhere than in `x` and `y`. Call it once, outside the
 * rules, because the result holds the indexes. `positionOf` must depend on nothing but the object.
 * @example
 * ```ts
 * const ground = Spatial.by((tree: Tree) => ({ x: tree.at[0], y: tree.at[2] }))
 * ```
 */
export const by = <Kind>(positionOf: (object: Kind) => Position): Searches<Kind> => {
  const indexes = new WeakMap<Collection<Kind>, Index<Kind>>()
  const indexOf = (collection: Collection<Kind>): Index<Kind> => {
    const known = indexes.get(collection)
    if (known?.isCurrent(collection)) return known
    const index = new Index(collection, positionOf)
    indexes.set(collection, index)
    return index
  }
  return {
    near: (collection: Collection<Kind>, centre: Position, radius: number) => {
      if (!isPosition(centre)) throw invalidPosition("the centre", centre)
      checkRadius(radius)
      const { x, y } = centre
      // Rounding and underflow let a position pass the test although it is slightly beyond the radius.
      const reach = radius * (1 + 1e-9) + 1e-150
      return indexOf(collection).search(
        collection,
        { minX: x - reach, minY: y - reach, maxX: x + reach, maxY: y + reach },
        (at) => (at.x - x) * (at.x - x) + (at.y - y) * (at.y - y) <= radius * radius
      )
    },
    inBox: (collection: Collection<Kind>, box: Box) => {
      for (const edge of ["minX", "minY", "maxX", "maxY"] as const) checkCoordinate(edge, box?.[edge])
      const { maxX, maxY, minX, minY } = box
      return indexOf(collection).search(collection, box, ({ x, y }) => x >= minX && x <= maxX && y >= minY && y <= maxY)
    }
  } as Searches<Kind>
}

const plain = /* @__PURE__ */ by((object: Position) => object)

/**
 * The objects whose `x` and `y` are at most `radius` from `centre`, in the collection's order: a list for a list, and a
 * record for a record.
 * @throws RangeError if the radius is negative, or if it or a coordinate is not a number within ±1e15.
 */
export const near =
  ((collection: never, centre: Position, radius: number) =>
    plain.near(collection, centre, radius)) as unknown as Searches<Position>["near"]

/**
 * Like `near`, for a rectangle. Its edges count as inside.
 * @throws RangeError if an edge or a coordinate is not a number within ±1e15.
 */
export const inBox = ((collection: never, box: Box) => plain.inBox(collection, box)) as unknown as Searches<
  Position
>["inBox"]
