/**
 * Finds rules that mutate their state. A small state is copied before every call and compared after it.
 *
 * That would cost hundreds of times the rules of a large game. There, every rule also runs on a frozen copy, where a
 * write throws. Some writes do not: those of `Reflect.set` or outside strict mode, and those through a reference that the
 * rules have kept. So each object is also compared with its copy when it leaves the state, and the others in `sweep`.
 */
import { FrozenCopies, leavesIntact } from "../../games/FrozenCopies.ts"
import * as Mutations from "../../games/Mutations.ts"

/** A prime, so that the sweeps fall on every kind of call. */
const sweepEveryCalls = 1_021

type Run = (state: unknown) => unknown

interface Call {
  readonly result: unknown
  /** The result of a second call, which has a copy of the state. */
  readonly again: () => unknown
}

export class Purity {
  isLarge = false
  private readonly copies = new FrozenCopies()
  /** The states since the last sweep that have no successor. */
  private readonly newest = new Set<unknown>()
  private calls = 0

  constructor(private readonly fail: (detail: string) => void) {}

  /** Calls a rule. `rerun` is the same rule, for the second call. */
  call(name: string, state: unknown, run: Run, rerun: Run): Call {
    if (!this.isLarge) {
      const { before, mutation, result } = Mutations.watch(name, run, state)
      if (mutation !== null) this.fail(mutation)
      return { result, again: () => rerun(before) }
    }
    const isDue = ++this.calls % sweepEveryCalls === 0
    if (isDue || !this.copies.has(state)) this.newest.add(state)
    const copy = this.copies.of(state)
    const result = run(state)
    if (!this.copies.hasSameBytes(state, copy)) this.compare(name, state)
    try {
      const second = rerun(copy)
      return { result, again: () => second }
    } catch (thrown) {
      this.compare(name, state, Mutations.isFrozenWrite(thrown) ? Mutations.framesOf(thrown)[0] : undefined)
      // A rule may write what is there already, or take its change back.
      return { result, again: () => rerun(Mutations.copyOf(copy)) }
    } finally {
      if (isDue) this.sweep()
    }
  }

  /** The path at which the states that two calls have returned for `state` differ, or null. */
  differenceOf(state: unknown, next: unknown, again: unknown): string | null {
    if (!this.isLarge) return Mutations.differenceOf(next, again)
    const copy = this.copies.of(state)
    this.newest.delete(state)
    this.newest.add(next)
    const path = Mutations.differenceOf(this.copies.of(next, state), again)
    if (path !== null || !leavesIntact(state, copy, next)) this.compare("a rule", state)
    return path
  }

  sweep(): void {
    for (const state of this.newest) this.compare("a rule", state)
    this.newest.clear()
  }

  private compare(name: string, state: unknown, line?: string): void {
    const path = Mutations.differenceOf(this.copies.of(state), state)
    if (path !== null) this.fail(Mutations.describe(name, path, line))
  }
}
