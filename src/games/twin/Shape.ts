/**
 * The keys of a record in their order. Most objects of a twin are unchanged after a rule, and the pass spends its time on confirming
 * that. So a shape that many objects share gets generated code, which reads their fields by name.
 */
import { setBounded } from "../../core/data/BoundedMap.ts"
import { generated } from "../../core/data/GeneratedCode.ts"

/** Whether a record is an ordinary object with exactly these scalars, under the shape's keys. False in any doubt. */
type Confirm = (record: object, scalars: ReadonlyArray<unknown>) => boolean

export const sameItems = (a: ReadonlyArray<unknown>, b: ReadonlyArray<unknown>): boolean => {
  if (a.length !== b.length) return false
  for (let at = 0; at < a.length; at++) if (!Object.is(a[at], b[at])) return false
  return true
}

/** The optimiser reads `__proto__` for free, but Node can be told to disable it. */
const prototypeSource = (): string => {
  const call = "Object.getPrototypeOf(record)"
  try {
    return Reflect.get({}, "__proto__") === Object.prototype ? "record.__proto__" : call
  } catch {
    return call
  }
}

/** Of the keys, only their quoted text enters the source. */
const sourceOf = (keys: ReadonlyArray<string>): string => {
  const names = keys.map((key) => JSON.stringify(key))
  const values = names.map((name, at) => `now = record[${name}]
    if (now !== scalars[${at}] || (now === 0 && 1 / now < 0)) return false`)
  return `return (record, scalars) => {
    let now, at = 0
    ${values.join("\n")}
    if (${prototypeSource()} !== Object.prototype) return false
    for (const key in record) {
      switch (at++) {
        ${names.map((name, at) => `case ${at}: if (key === ${name}) continue; break`).join("\n")}
      }
      return false
    }
    return at === ${keys.length}
  }`
}

/** Generating code takes about as long as this many comparisons without it. */
const usesBeforeCode = 1_000
/** A record with more keys is a collection, whose keys come and go. */
const keysMax = 32
const shapesMax = 1_024

export class Shape {
  confirm: Confirm | null = null
  private uses = 0

  constructor(readonly keys: ReadonlyArray<string>) {}

  /** Counts a comparison that `confirm` could have made. */
  countUse(): void {
    if (++this.uses !== usesBeforeCode || this.keys.length > keysMax) return
    this.confirm = generated<Confirm>(() => sourceOf(this.keys), {})
  }
}

const known = new Map<string, Shape>()
/** By the number of keys. The entries of a list usually have one shape. */
const recent: Array<Shape | undefined> = []

export const shapeOf = (record: object): Shape => {
  const keys = Object.keys(record)
  if (keys.length > keysMax) return new Shape(keys)
  const last = recent[keys.length]
  if (last !== undefined && sameItems(last.keys, keys)) return last
  const name = JSON.stringify(keys)
  const shape = known.get(name) ?? new Shape(keys)
  setBounded(known, name, shape, shapesMax)
  recent[keys.length] = shape
  return shape
}
