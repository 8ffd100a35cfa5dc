/**
 * The calls and ends of operations in time order, as a linked list. Operations can be removed, and restored newest
 * first, in constant time. Those with an unknown outcome have a call but no end.
 */
import type { Operation } from "./History.ts"

export class Timeline {
  /** Node 0 is the head, 1 + i is the call of operation i, and 1 + count + i is its end. A link of 0 means none. */
  readonly #next: Int32Array
  readonly #previous: Int32Array
  readonly #ended: Uint8Array
  readonly #count: number

  constructor(operations: ReadonlyArray<Operation<unknown, unknown>>) {
    this.#count = operations.length
    this.#ended = Uint8Array.from(operations, ({ outcome }) => outcome._tag === "ok" ? 1 : 0)
    this.#next = new Int32Array(1 + 2 * this.#count)
    this.#previous = new Int32Array(1 + 2 * this.#count)
    const nodes = operations.flatMap(({ call, end, outcome }, index) => {
      if (!(end > call)) throw new RangeError(`operation ${index} ends at ${end}, not after its call at ${call}`)
      const began = { node: 1 + index, at: call, isEnd: 0 }
      return outcome._tag === "unknown" ? [began] : [began, { node: 1 + this.#count + index, at: end, isEnd: 1 }]
    })
    // At equal positions calls come first, so that such operations overlap.
    nodes.sort((a, b) => a.at - b.at || a.isEnd - b.isEnd)
    let last = 0
    for (const { node } of nodes) {
      this.#next[last] = node
      this.#previous[node] = last
      last = node
    }
  }

  /** The first remaining call or end, or 0 if there is none. */
  first(): number {
    return this.#next[0]!
  }

  /** The next call or end, or 0 after the last. */
  after(node: number): number {
    return this.#next[node]!
  }

  /** The call or end before this one, even if this one was removed, or 0 before the first. */
  before(node: number): number {
    return this.#previous[node]!
  }

  isCall(node: number): boolean {
    return node <= this.#count
  }

  /** The index of the operation that this node belongs to. */
  operationOf(node: number): number {
    return node <= this.#count ? node - 1 : node - 1 - this.#count
  }

  callOf(operation: number): number {
    return 1 + operation
  }

  /** Removes an operation's call and end. */
  take(operation: number): void {
    this.#unlink(1 + operation)
    if (this.#ended[operation] === 1) this.#unlink(1 + this.#count + operation)
  }

  /** Restores the most recently removed operation. */
  putBack(operation: number): void {
    if (this.#ended[operation] === 1) this.#link(1 + this.#count + operation)
    this.#link(1 + operation)
  }

  #unlink(node: number): void {
    const next = this.#next[node]!
    const previous = this.#previous[node]!
    this.#next[previous] = next
    if (next !== 0) this.#previous[next] = previous
  }

  /** A removed node keeps its links to its neighbours. */
  #link(node: number): void {
    const next = this.#next[node]!
    this.#next[this.#previous[node]!] = node
    if (next !== 0) this.#previous[next] = node
  }
}
