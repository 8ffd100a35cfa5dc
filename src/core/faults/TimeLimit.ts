/**
 * Runs a game's code so that neither an exception nor an endless loop escapes. An interrupted task may be run again, so
 * it must be safe to abandon at any point. The interrupter belongs to the thread, whose nodes all stand still in a loop.
 */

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

/** `brief` is too short to cause a failover, and proves nothing. `long` is for work that another node has completed. */
export type Patience = "brief" | "usual" | "long"

export interface Interrupter {
  /** The usual limit. */
  readonly limitMs: number
  /** Runs many tasks at the cost of one. It may stop them at any time, and should do so early. */
  readonly batch: (tasks: () => void, patience: Patience) => void
  /** Returns the error if the task has used up its time. */
  readonly single: (task: () => void, patience: Patience) => RuleTimeout | null
}

const installed: Array<Interrupter> = []
let isRunning = false

/** Returns a function that removes it again. */
export const install = (interrupter: Interrupter): () => void => {
  installed.push(interrupter)
  return () => void installed.splice(installed.indexOf(interrupter), 1)
}

/** Zero if nothing can be interrupted. */
export const limitMs = (): number => installed[0]?.limitMs ?? 0

const caught = <A>(task: () => A): A | Failed => {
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

/** Setting up a limit costs as much as dozens of ticks, so use `attemptEach` for work that recurs in every room. */
export const attempt = <A>(task: () => A, patience: Patience = "usual"): A | Failed => {
  const [interrupter] = installed
  if (interrupter === undefined || isRunning) return caught(task)
  let result: A | Failed | undefined
  const timeout = exclusively(() => interrupter.single(() => result = caught(task), patience))
  return timeout === null ? result as A | Failed : new Failed(timeout)
}

/** Like `attempt` for each task in turn. */
export const attemptEach = <A>(
  tasks: ReadonlyArray<() => A>,
  patience: Patience = "usual"
): ReadonlyArray<A | Failed> => {
  const [interrupter] = installed
  if (interrupter === undefined || isRunning) return tasks.map(caught)
  const results: Array<A | Failed> = []
  const rest = (): void => {
    while (results.length < tasks.length) results.push(caught(tasks[results.length]!))
  }
  while (results.length < tasks.length) {
    exclusively(() => interrupter.batch(rest, patience))
    if (results.length < tasks.length) results.push(attempt(tasks[results.length]!, patience))
  }
  return results
}

export const orThrow = <A>(result: A | Failed): A => {
  if (result instanceof Failed) throw result.thrown
  return result
}
