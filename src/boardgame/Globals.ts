/**
 * A boardgame.io game runs on one server, so it may read `Date` and `Math.random`. Here every node runs it, and all must get
 * the same results. While the game's code runs, both therefore come from the room's log.
 */
// oxlint-disable no-restricted-globals -- The clock is replaced here, not read.

export interface Globals {
  /** Since 1970. */
  readonly dateMs: number
  readonly random: () => number
}

/** The globals are the process's, so this list is too. */
const restores: Array<() => void> = []
let isRestoreQueued = false

const restore = (): void => {
  while (restores.length > 0) restores.pop()?.()
}

/** A node interrupts a rule that hangs, which skips `finally`. Its own clock must not stand still after that. */
const queueRestore = async (): Promise<void> => {
  isRestoreQueued = true
  await Promise.resolve()
  isRestoreQueued = false
  restore()
}

const replace = (owner: object, key: string, value: unknown): void => {
  const original: unknown = Reflect.get(owner, key)
  restores.push(() => Reflect.get(owner, key) === value && Reflect.set(owner, key, original))
  Reflect.set(owner, key, value)
}

export const withGlobals = <A>({ dateMs, random }: Globals, run: () => A): A => {
  restore()
  if (!isRestoreQueued) void queueRestore()
  const stopped = new Proxy(Date, {
    apply: (original) => new original(dateMs).toString(),
    construct: (original, given, derived) => Reflect.construct(original, given.length === 0 ? [dateMs] : given, derived)
  })
  replace(Date, "now", () => dateMs)
  replace(globalThis, "Date", stopped)
  replace(Math, "random", random)
  try {
    return run()
  } finally {
    restore()
  }
}
