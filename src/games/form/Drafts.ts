/** Lets a rule change an immutable state in place. Mutative drafts arrays and records, and this module adds byte arrays. */
import { create, isDraft } from "mutative"
import { isContainer, sameBytes } from "../../core/data/StateHash.ts"

/** A value that may be changed in place. */
export type Draft<A> = A extends Uint8Array | string | number | boolean | null | undefined ? A
  : unknown extends A ? A
  : { -readonly [Key in keyof A]: Draft<A[Key]> }

type Parts = Record<PropertyKey, unknown>

/** States are immutable, so each of their objects is searched once. */
const searched = /* @__PURE__ */ new WeakMap<object, boolean>()

const holdsBytes = (value: unknown): boolean => {
  if (!isContainer(value)) return value instanceof Uint8Array
  let found = searched.get(value)
  if (found === undefined) {
    found = (Array.isArray(value) ? value : Object.values(value)).some(holdsBytes)
    searched.set(value, found)
  }
  return found
}

/** Wraps drafts, so that reading a byte array returns a copy. `commit` stores the copies that have changed. */
class ByteCopies {
  private readonly wrappers = new Map<object, object>()
  private readonly read = new Map<Parts, Map<PropertyKey, Uint8Array>>()
  /** Copies, and arrays that the rule has stored itself. */
  private readonly writable = new Set<unknown>()

  wrap(draft: object): object {
    const known = this.wrappers.get(draft)
    if (known !== undefined) return known
    const wrapper = new Proxy(draft as Parts, {
      get: (owner, key) => this.get(owner, key),
      set: (owner, key, value) => {
        this.read.get(owner)?.delete(key)
        if (value instanceof Uint8Array) this.writable.add(value)
        return Reflect.set(owner, key, value)
      }
    })
    this.wrappers.set(draft, wrapper).set(wrapper, wrapper)
    return wrapper
  }

  commit(): void {
    for (const [owner, copies] of this.read) {
      for (const [key, copy] of copies) if (key in owner && !sameBytes(owner[key], copy)) owner[key] = copy
    }
  }

  private get(owner: Parts, key: PropertyKey): unknown {
    const value = owner[key]
    // Mutative's own array methods would hand out elements without this wrapper.
    if (typeof value === "function" && Array.isArray(owner)) return Reflect.get(Array.prototype, key)
    if (!(value instanceof Uint8Array)) return typeof key !== "symbol" && isDraft(value) ? this.wrap(value!) : value
    if (this.writable.has(value)) return value
    const copies = this.read.get(owner) ?? new Map<PropertyKey, Uint8Array>()
    const copy = copies.get(key) ?? new Uint8Array(value)
    this.read.set(owner, copies.set(key, copy))
    return copy
  }
}

/** The value after `change`, which gets a draft. Unchanged parts keep their identity, and a throw changes nothing. */
export const changed = <A extends object>(base: A, change: (draft: A) => void): A =>
  create(base, (draft) => {
    if (!holdsBytes(base)) return void change(draft as A)
    const copies = new ByteCopies()
    change(copies.wrap(draft) as A)
    copies.commit()
  })
