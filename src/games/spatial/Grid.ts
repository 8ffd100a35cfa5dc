/**
 * Sorts numbered positions into the cells of a grid. The outer cells have no outer edge, so the grid's size and place affect
 * only the speed of a search. It keeps no coordinates, because recent states stay in memory together with their grids.
 */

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

export class Grid {
  private readonly minX: number
  private readonly minY: number
  private readonly columns: number
  private readonly rows: number
  private readonly columnsPerUnit: number
  private readonly rowsPerUnit: number
  /** Each cell is a linked list of the positions' numbers, counted from 1 so that 0 ends it. */
  private readonly first: Int32Array
  private readonly next: Int32Array
  /** One bit for each position, which orders a search's results without sorting. All are clear between searches. */
  private readonly marks: Int32Array

  constructor(readonly size: number, private readonly positionAt: (index: number) => Position) {
    const [xs, ys]: [Array<number>, Array<number>] = [[], []]
    for (let sample = 0; sample < Math.min(size, samplesMax); sample++) {
      // A fixed stride could stay in one column of a list of tiles. Multiples of the golden ratio do not.
      const { x, y } = positionAt(Math.floor(sample * 0.618033988749895 % 1 * size))
      xs.push(x)
      ys.push(y)
    }
    const [[minX, width], [minY, height]] = [extentOf(xs), extentOf(ys)]
    const cells = 1 + Math.floor(size / positionsPerCell)
    this.minX = minX
    this.minY = minY
    this.columns = 1 + clamped(Math.sqrt(cells * width / height), cells)
    this.rows = Math.ceil(cells / this.columns)
    this.columnsPerUnit = this.columns / width
    this.rowsPerUnit = this.rows / height
    const first = this.first = new Int32Array(this.columns * this.rows)
    const next = this.next = new Int32Array(size)
    this.marks = new Int32Array((size >> 5) + 1)
    for (let index = 0; index < size; index++) {
      const cell = this.cellOf(positionAt(index))
      next[index] = first[cell]!
      first[cell] = index + 1
    }
  }

  /** Whether every position is still in its cell. */
  isCurrent(): boolean {
    const { first, next, positionAt } = this
    for (let cell = 0; cell < first.length; cell++) {
      for (let index = first[cell]! - 1; index >= 0; index = next[index]! - 1) {
        if (this.cellOf(positionAt(index)) !== cell) return false
      }
    }
    return true
  }

  /** The ascending numbers of all positions in the box, and of some around it. */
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
          marks[index >> 5]! |= 1 << index % 32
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

  private cellOf({ x, y }: Position): number {
    return this.rowOf(y) * this.columns + this.columnOf(x)
  }
}
