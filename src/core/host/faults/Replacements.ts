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

export const restore = (): void => {
  for (const { key, original, owner, value } of list().splice(0).reverse()) {
    if (Reflect.get(owner, key) === value) Reflect.set(owner, key, original)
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
