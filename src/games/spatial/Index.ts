/**
 * The index of one list or record. A rule may search a collection that it has created, and then change it in place. A node
 * that loads the resulting state indexes it afresh, and all others must find the same objects. So an index is compared
 * with its collection once, at the first search after that rule has returned.
 */
import { ruleReturns } from "../../core/RuleReturns.ts"
import { invalidPosition, isPosition } from "./Coordinates.ts"
import { type Box, Grid, type Position } from "./Grid.ts"

export type Collection<A> = ReadonlyArray<A> | { readonly [key: string]: A }

/** Null for a list. */
const keysOf = (collection: unknown): ReadonlyArray<string> | null => {
  if (Array.isArray(collection)) return null
  const kind = Object.prototype.toString.call(collection).slice(8, -1)
  if (kind === "Object") return Object.keys(collection as object)
  throw new TypeError(`Spatial: the collection must be an array or a record, but is of type ${kind}.`)
}

export class Index<A> {
  private readonly keys: ReadonlyArray<string> | null
  private readonly objects: ReadonlyArray<A>
  private readonly grid: Grid
  /** Null once the collection can no longer change. */
  private builtAt: number | null = ruleReturns.count

  constructor(private readonly collection: Collection<A>, private readonly positionOf: (object: A) => Position) {
    const keys = this.keys = keysOf(collection)
    const objects = this.objects = keys === null ? collection as ReadonlyArray<A> : Object.values(collection)
    this.grid = new Grid(objects.length, (index) => {
      const position = positionOf(objects[index]!)
      if (isPosition(position)) return position
      throw invalidPosition(keys === null ? `entry ${index}` : `entry "${keys[index]}"`, position)
    })
  }

  isCurrent(): boolean {
    if (this.objects.length !== this.grid.size) return false
    if (this.builtAt === null || this.builtAt === ruleReturns.count) return true
    if (!this.hasSameEntries() || !this.grid.isCurrent()) return false
    this.builtAt = null
    return true
  }

  /** The objects whose positions pass the test, which must imply that they lie in the box. */
  search(box: Box, test: (position: Position) => boolean): Collection<A> {
    const { keys, objects, positionOf } = this
    const candidates = this.grid.candidates(box)
    if (keys !== null) {
      const found = candidates.filter((index) => test(positionOf(objects[index]!)))
      return Object.fromEntries(found.map((index) => [keys[index]!, objects[index]!]))
    }
    const found: Array<A> = []
    for (const index of candidates) if (test(positionOf(objects[index]!))) found.push(objects[index]!)
    return found
  }

  private hasSameEntries(): boolean {
    const { collection, keys, objects } = this
    if (keys === null) return true
    const now = Object.keys(collection)
    return now.length === keys.length &&
      now.every((key, index) => key === keys[index] && Reflect.get(collection, key) === objects[index])
  }
}
