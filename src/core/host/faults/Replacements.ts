/**
 * Globals that a rule replaces while it runs. The node must never see them, but it runs code in the middle of a slow rule, and
 * an interrupted rule skips `finally`.
 */

interface Replacement {
  readonly owner: object
  readonly key: string
  readonly original: unknown
  readonly value: unknown
}

/** On the global object, because the rules and the node are in different bundles. */
const listKey = Symbol.for("hostless/Replacements")

const list = (): Array<Replacement> => (globalThis as { [listKey]?: Array<Replacement> })[listKey] ??= []

export const replace = (owner: object, key: string, value: unknown): void => {
  list().push({ owner, key, original: Reflect.get(owner, key), value })
  Reflect.set(owner, key, value)
}

/** Undoes all replacements but the first `kept`. */
export const restore = (kept = 0): void => {
  const all = list()
  while (all.length > kept) {
    const { key, original, owner, value } = all.pop()!
    if (Reflect.get(owner, key) === value) Reflect.set(owner, key, original)
  }
}

/** Undoes the replacements that `run` makes. */
export const scoped = <A>(run: () => A): A => {
  const kept = list().length
  try {
    return run()
  } finally {
    restore(kept)
  }
}

export const withOriginals = (run: () => void): void => {
  const suspended = [...list()]
  restore()
  try {
    run()
  } finally {
    for (const { key, owner, value } of suspended) replace(owner, key, value)
  }
}
