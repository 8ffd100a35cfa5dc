/** Plain data as a flat list. It can hold what a message cannot: any depth, and the key `__proto__`. */

/** Lists the values in preorder. An array appears as `[length]`, and a record as `[keys]`. */
export const flatten = (value: unknown, into: Array<unknown> = []): ReadonlyArray<unknown> => {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) into.push(value)
  else {
    into.push([Array.isArray(value) ? value.length : Object.keys(value)])
    for (const child of Array.isArray(value) ? value : Object.values(value)) flatten(child, into)
  }
  return into
}

/** The inverse of `flatten`. Throws if the list is malformed. */
export const unflatten = (items: ReadonlyArray<unknown>): unknown => {
  let at = 0
  const next = (): unknown => {
    if (at === items.length) throw new RangeError("the list ends too early")
    const item = items[at++]
    if (!Array.isArray(item)) return item
    const [shape] = item as [number | Array<string>]
    return typeof shape === "number"
      ? Array.from({ length: Math.min(shape, items.length) }, next)
      : Object.fromEntries(shape.map((key) => [key, next()]))
  }
  return next()
}
