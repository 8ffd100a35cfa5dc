/**
 * Runs a game's code so that neither an exception nor an endless loop escapes. A rule may keep a cache outside the state,
 * which an interruption would leave half-built, so a task is interrupted only when it has failed. The interrupter belongs to
 * the thread, whose nodes all stand still in a loop.
 */
import * as Replacements from "./Replacements.ts"

/** The result of a task that threw or was interrupted. */
export class Failed {
  constructor(readonly thrown: unknown) {}
}

/** A rule did not return. */
export class RuleTimeout extends Error {
  override readonly name = "RuleTimeout"
  /** The frames would be those of the interrupter, not of the rule. */
  override readonly stack = `RuleTimeout: ${this.message}`
}

export const timedOut = (withinMs: number): RuleTimeout =>
  new RuleTimeout(`The rule did not return within ${withinMs} ms.`)

/** `brief` is for rules that have looped in several rooms already. `long` is for work that another node has completed. */
export type Patience = "brief" | "usual" | "long"

const briefMs = 60

/** A task that runs for this long is reported, well before any peer suspects this node. */
export const slowMs = 60

export interface Interrupter {
  /** The usual limit. */
  readonly limitMs: number
  /**
   * Calls `task` with 0 to `count - 1`, until a call fails by using up its time or the memory. It calls `onSlow` from within
   * a call that has run for `slowMs`, and again if that call can take much longer than its limit.
   */
  readonly run: (
    task: (at: number) => void,
    count: number,
    withinMs: number,
    onSlow: () => void
  ) => { readonly at: number; readonly timeout: RuleTimeout } | null
}

/** Hears of the running task. `slow` is called in the middle of it, when nothing asynchronous can happen. */
export interface Observer {
  readonly slow: () => void
  readonly interrupted: () => void
}

const installed: Array<Interrupter> = []
let isRunning = false
let observer: Observer | null = null

/** Returns a function that removes it again. */
export const install = (interrupter: Interrupter): () => void => {
  installed.push(interrupter)
  return () => void installed.splice(installed.indexOf(interrupter), 1)
}

/** Zero if nothing can be interrupted. */
export const limitMs = (): number => installed[0]?.limitMs ?? 0

/** Runs a task without a limit. */
export const caught = <A>(task: () => A): A | Failed => {
  try {
    return task()
  } catch (thrown) {
    return new Failed(thrown)
  }
}

const exclusively = <A>(run: () => A): A => {
  isRunning = true
  try {
    return run()
  } finally {
    isRunning = false
  }
}

/** Reports the tasks that `run` attempts. */
export const observed = <A>(by: Observer, run: () => A): A => {
  const outer = observer
  observer = by
  try {
    return run()
  } finally {
    observer = outer
  }
}

const onSlow = (): void => Replacements.withOriginals(() => observer?.slow())

/** Runs the tasks in turn, each under a limit of its own. */
export const attemptEach = <A>(
  tasks: ReadonlyArray<() => A>,
  patience: Patience = "usual"
): ReadonlyArray<A | Failed> => {
  const [interrupter] = installed
  if (interrupter === undefined || isRunning) return tasks.map(caught)
  const withinMs = patience === "brief" ? briefMs : interrupter.limitMs * (patience === "long" ? 2 : 1)
  const results: Array<A | Failed> = []
  while (results.length < tasks.length) {
    const from = results.length
    const task = (at: number): void => {
      // A rule that was interrupted while its process was paused begins again.
      Replacements.restore()
      results[from + at] = caught(tasks[from + at]!)
    }
    const stopped = exclusively(() => interrupter.run(task, tasks.length - from, withinMs, onSlow))
    if (stopped === null) break
    Replacements.restore()
    results[from + stopped.at] = new Failed(stopped.timeout)
    observer?.interrupted()
  }
  return results
}

/** Setting up a limit costs as much as several ticks, so use `attemptEach` for work that recurs in every room. */
export const attempt = <A>(task: () => A, patience: Patience = "usual"): A | Failed =>
  attemptEach([task], patience)[0] as A | Failed

export const orThrow = <A>(result: A | Failed): A => {
  if (result instanceof Failed) throw result.thrown
  return result
}
