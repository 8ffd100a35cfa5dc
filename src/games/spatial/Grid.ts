/**
 * Sorts a list of objects into the cells of a grid. The outer cells have no outer edge, so the grid's size and place affect
 * only the speed of a search. It keeps no coordinates, because recent states stay in memory together with their grids.
 */
import { type Box, coordinateMax, invalidPosition, isPosition, type Position } from "./Coordinates.ts"

const positionsPerCell = 4
const samplesMax = 64

/** Leaves out the extremes, so that a few distant objects do not crowd all others into one cell. */
const extentOf = (values: Array<number>): readonly [start: number, length: number] => {
  values.sort((a, b) => a - b)
  const skipped = values.length >> 5
  const start = values[skipped] ?? 0
  return [start, Math.max(1e-9, (values.at(-1 - skipped) ?? 0) - start)]
}

const clamped = (value: number, count: number): number => value <= 0 ? 0 : value >= count ? count - 1 : value | 0

export class Grid<A> {
  readonly size: number
  private readonly minX: number
  private readonly minY: number
  private readonly columns: number
  private readonly rows: number
  private readonly columnsPerUnit: number
  private readonly rowsPerUnit: number
  /** Each cell is a linked list of the objects' indices, counted from 1 so that 0 ends it. */
  private readonly first: Int32Array
  private readonly next: Int32Array
  /** One bit for each position, which orders a search's results without sorting. All are clear between searches. */
  private readonly marks: Int32Array

  /** `nameOf` names an object whose position is invalid. */
  constructor(
    objects: ReadonlyArray<A>,
    private readonly positionOf: (object: A) => Position,
    private readonly nameOf: (index: number) => string
  ) {
    const size = this.size = objects.length
    const xs: Array<number> = []
    const ys: Array<number> = []
    for (let sample = 0; sample < Math.min(size, samplesMax); sample++) {
      // A fixed stride could stay in one column of a list of tiles. Multiples of the golden ratio do not.
      const { x, y } = this.positionAt(objects, Math.floor(sample * 0.618033988749895 % 1 * size))
      xs.push(x)
      ys.push(y)
    }
    const [minX, width] = extentOf(xs)
    const [minY, height] = extentOf(ys)
    const cells = 1 + Math.floor(size / positionsPerCell)
    this.minX = minX
    this.minY = minY
    this.columns = 1 + clamped(Math.sqrt(cells * width / height), cells)
    this.rows = Math.ceil(cells / this.columns)
    this.columnsPerUnit = this.columns / width
    this.rowsPerUnit = this.rows / height
    this.first = new Int32Array(this.columns * this.rows)
    this.next = new Int32Array(size)
    this.marks = new Int32Array((size >> 5) + 1)
    this.fill(objects)
  }

  /** Whether every position is still in its cell. */
  isCurrent(objects: ReadonlyArray<A>): boolean {
    const { first, next } = this
    for (let cell = 0; cell < first.length; cell++) {
      for (let index = first[cell]! - 1; index >= 0; index = next[index]! - 1) {
        const { x, y } = this.positionAt(objects, index)
        if (this.rowOf(y) * this.columns + this.columnOf(x) !== cell) return false
      }
    }
    return true
  }

  /** The ascending indices of all objects in the box, and of some around it. */
  candidates({ maxX, maxY, minX, minY }: Box): Array<number> {
    const { columns, first, marks, next } = this
    const left = this.columnOf(minX)
    const right = this.columnOf(maxX)
    const bottom = this.rowOf(maxY)
    let lowest = this.size
    let count = 0
    for (let row = this.rowOf(minY); row <= bottom; row++) {
      for (let cell = row * columns + left; cell <= row * columns + right; cell++) {
        for (let index = first[cell]! - 1; index >= 0; index = next[index]! - 1) {
          marks[index >> 5]! |= 1 << (index & 31)
          if (index < lowest) lowest = index
          count++
        }
      }
    }
    const found: Array<number> = []
    for (let word = lowest >> 5; found.length < count; word++) {
      while (marks[word] === 0) word++
      for (let bits = marks[word]!; bits !== 0; bits &= bits - 1) found.push(word * 32 + 31 - Math.clz32(bits & -bits))
      marks[word] = 0
    }
    return found
  }

  private columnOf(x: number): number {
    return clamped((x - this.minX) * this.columnsPerUnit, this.columns)
  }

  private rowOf(y: number): number {
    return clamped((y - this.minY) * this.rowsPerUnit, this.rows)
  }

  private positionAt(objects: ReadonlyArray<A>, index: number): Position {
    const position = this.positionOf(objects[index]!)
    if (isPosition(position)) return position
    throw invalidPosition(this.nameOf(index), position)
  }

  /** This loop is most of the cost of an index, so it repeats the three methods above with local variables. */
  private fill(objects: ReadonlyArray<A>): void {
    const { columns, columnsPerUnit, first, minX, minY, next, positionOf, rows, rowsPerUnit, size } = this
    const most = coordinateMax
    for (let index = 0; index < size; index++) {
      const position = positionOf(objects[index]!)
      if (position === null || position === undefined) throw invalidPosition(this.nameOf(index), position)
      const { x, y } = position
      if (!(typeof x === "number" && typeof y === "number" && Math.abs(x) <= most && Math.abs(y) <= most)) {
        throw invalidPosition(this.nameOf(index), position)
      }
      const cell = clamped((y - minY) * rowsPerUnit, rows) * columns + clamped((x - minX) * columnsPerUnit, columns)
      next[index] = first[cell]!
      first[cell] = index + 1
    }
  }
}
