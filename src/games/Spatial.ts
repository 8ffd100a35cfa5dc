/**
 * Finds the objects of a list or record that lie in a circle or a rectangle. The first search indexes a collection, and
 * further searches of that same collection use the index. Results are deterministic, so `step` may use them too.
 * @example
 * ```ts
 * privateView: (state, seat) => ({ food: Spatial.near(state.food, state.players[seat], 400) })
 * ```
 */
import { ruleReturns } from "../core/room/RuleReturns.ts"
import {
  type Box,
  checkCoordinate,
  checkRadius,
  invalidPosition,
  isPosition,
  type Position
} from "./spatial/Coordinates.ts"
import { Grid } from "./spatial/Grid.ts"

export type { Box, Position } from "./spatial/Coordinates.ts"

type Collection<A> = ReadonlyArray<A> | { readonly [key: string]: A }

/** Null for a list. */
const keysOf = (collection: unknown): ReadonlyArray<string> | null => {
  if (Array.isArray(collection)) return null
  const kind = Object.prototype.toString.call(collection).slice(8, -1)
  if (kind === "Object") return Object.keys(collection as object)
  throw new TypeError(`Spatial: the collection must be an array or a record, but is of type ${kind}.`)
}

/** V8 keeps numeric keys in an array as long as the highest of them, unless the record has once had a very high one. */
const sparseRecord = (): Record<string, never> => {
  const record: Record<number, unknown> = { 1_000_000_000: null }
  delete record[1_000_000_000]
  return record as Record<string, never>
}

/**
 * The index of one list or record. A rule may search a collection that it has created, and then change it in place. A node
 * that loads the resulting state indexes it afresh, and all others must find the same objects. So an index is compared
 * with its collection once, at the first search after that rule has returned. A collection in a twin can change in every
 * rule, so each rule indexes it afresh.
 *
 * It must not refer to its collection, which is its key in a WeakMap. Only a full garbage collection would free the two.
 */
class Index<A> {
  private readonly keys: ReadonlyArray<string> | null
  private readonly values: ReadonlyArray<A> | null
  private readonly grid: Grid<A>
  /** Null once the collection can no longer change. */
  private builtAt: number | null = ruleReturns.count

  constructor(collection: Collection<A>, private readonly positionOf: (object: A) => Position) {
    const keys = this.keys = keysOf(collection)
    this.values = keys === null ? null : Object.values(collection)
    const objects = this.objectsOf(collection)
    this.grid = new Grid(objects, positionOf, (index) => keys === null ? `entry ${index}` : `entry "${keys[index]}"`)
  }

  isCurrent(collection: Collection<A>): boolean {
    const objects = this.objectsOf(collection)
    if (objects.length !== this.grid.size) return false
    if (this.builtAt === null || this.builtAt === ruleReturns.count) return true
    if (ruleReturns.isInTwin?.(collection) === true) return false
    if (!this.hasSameEntries(collection) || !this.grid.isCurrent(objects)) return false
    this.builtAt = null
    return true
  }

  /** The objects whose positions pass the test, which must imply that they lie in the box. */
  search(collection: Collection<A>, box: Box, test: (position: Position) => boolean): Collection<A> {
    const { keys, positionOf } = this
    const objects = this.objectsOf(collection)
    const candidates = this.grid.candidates(box)
    if (keys !== null) {
      const found: Record<string, A> = keys.length > 1_000 ? sparseRecord() : {}
      for (const index of candidates) {
        const object = objects[index]!
        if (!test(positionOf(object))) continue
        const key = keys[index]!
        // An assignment to this key would set the prototype.
        if (key === "__proto__") Object.defineProperties(found, Object.getOwnPropertyDescriptors({ [key]: object }))
        else found[key] = object
      }
      return found
    }
    const found: Array<A> = []
    for (const index of candidates) if (test(positionOf(objects[index]!))) found.push(objects[index]!)
    return found
  }

  private objectsOf(collection: Collection<A>): ReadonlyArray<A> {
    return this.values ?? collection as ReadonlyArray<A>
  }

  private hasSameEntries(collection: Collection<A>): boolean {
    const { keys, values } = this
    if (keys === null) return true
    const now = Object.keys(collection)
    return now.length === keys.length &&
      now.every((key, index) => key === keys[index] && Reflect.get(collection, key) === values![index])
  }
}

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
