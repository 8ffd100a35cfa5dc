/** An annotation that `core/data/Shape` reads. */

export const unhashedKey = Symbol.for("hostless/Shape/unhashed")

/**
 * Leaves an optional field out of the hash. It suits a field that only rooms with a new option have, so that nodes and
 * stored logs from before that option remain compatible.
 */
export const unhashed = { [unhashedKey]: true } as const
