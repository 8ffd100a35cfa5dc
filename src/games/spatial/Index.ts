/**
 * The index of one list or record. A rule may search a collection that it has created, and then change it in place. A node
 * that loads the resulting state indexes it afresh, and all others must find the same objects. So an index is compared
 * with its collection once, at the first search after that rule has returned.
 */
import { ruleReturns } from "../../core/RuleReturns.ts"
import type { Box, Position } from "./Coordinates.ts"
import { Grid } from "./Grid.ts"

export type Collection<A> = ReadonlyArray<A> | { readonly [key: string]: A }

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

/** It must not refer to its collection, which is its key in a WeakMap. Only a full garbage collection would free the two. */
export class Index<A> {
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
