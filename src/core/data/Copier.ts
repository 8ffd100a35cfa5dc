/**
 * A game's code may change a state by mistake, as a `view` does that sorts a list in place. The next difference would then not
 * fit the state that the storage or a peer holds. So differences are made from copies, and applied to originals, that the game
 * never sees. A copy shares its unchanged parts with the previous one.
 */
import { isObject } from "../../protocol/Records.ts"
import { sameBytes } from "./StateHash.ts"

type Fields = { readonly [key: string]: unknown }
type List = ReadonlyArray<unknown>

/** The last copy of an object. It keeps its own references to the parts, so a change in either object does not confuse it. */
interface Copied {
  readonly source: unknown
  readonly copy: unknown
  /** Those of a list, or the objects in a record by their keys. Null if it contains no objects. */
  readonly parts: Entries | Map<string, Copied> | null
}

/**
 * For each index of a list: the entry, its copy, and its `Copied` if it is an object. The next copy of the list updates them in
 * place. Separate arrays let it skip the unchanged entries without visiting them.
 */
class Entries {
  readonly sources: Array<unknown> = []
  readonly copies: Array<unknown> = []
  readonly parts: Array<Copied | undefined> = []
}

/** Up to this many entries of a list are taken to have changed in their places. */
const changedInPlaceMax = 2

const isSameList = (known: unknown, list: List): boolean => {
  if (!Array.isArray(known) || known.length !== list.length) return false
  for (let at = 0; at < list.length; at++) if (known[at] !== list[at]) return false
  return true
}

const isSameRecord = (known: unknown, record: Fields): boolean => {
  if (!isObject(known) || Array.isArray(known) || known instanceof Uint8Array) return false
  for (const key in record) if (known[key] !== record[key]) return false
  return isSameList(Object.keys(known), Object.keys(record))
}

export class Copier {
  private last: Copied | undefined

  /** Unless it `trustsIdentity`, it also looks into the objects that it has copied before. */
  constructor(private readonly trustsIdentity: boolean) {}

  copy<A extends object>(value: A): A {
    this.last = this.object(value, this.last)
    return this.last.copy as A
  }

  private object(source: object, known: Copied | undefined): Copied {
    if (this.trustsIdentity && known?.source === source) return known
    if (Array.isArray(source)) return this.list(source, known)
    if (!(source instanceof Uint8Array)) return this.record(source as Fields, known)
    return { source, copy: sameBytes(known?.copy, source) ? known?.copy : new Uint8Array(source), parts: null }
  }

  private list(source: List, known: Copied | undefined): Copied {
    const entries = known?.parts instanceof Entries ? known.parts : source.some(isObject) ? new Entries() : null
    if (entries !== null) this.update(entries, source)
    const copies = entries?.copies ?? source
    return { source, copy: isSameList(known?.copy, copies) ? known?.copy : copies.slice(), parts: entries }
  }

  private update({ copies, parts, sources }: Entries, list: List): void {
    const { trustsIdentity } = this
    const knownLength = sources.length
    let bySource: Map<unknown, Copied | undefined> | undefined
    for (let at = 0, misses = 0; at < list.length; at++) {
      const entry = list[at]
      const isKnown = at < knownLength && entry === sources[at]
      if (isKnown && trustsIdentity) continue
      let part: Copied | undefined
      if (isObject(entry)) {
        const mayHaveMoved = !isKnown && knownLength > 0 && ++misses > changedInPlaceMax
        if (mayHaveMoved) bySource ??= new Map(parts.map((one) => [one?.source, one]))
        part = this.object(entry, (mayHaveMoved ? bySource?.get(entry) : undefined) ?? parts[at])
      }
      sources[at] = entry
      parts[at] = part
      copies[at] = part === undefined ? entry : part.copy
    }
    sources.length = copies.length = parts.length = list.length
  }

  private record(source: Fields, known: Copied | undefined): Copied {
    const earlier = known?.parts instanceof Map ? known.parts : null
    const copy: Record<string, unknown> = Object.assign({}, source)
    let parts: Map<string, Copied> | null = null
    for (const key in copy) {
      const field = copy[key]
      if (!isObject(field)) continue
      const part = this.object(field, earlier?.get(key))
      parts ??= new Map()
      parts.set(key, part)
      copy[key] = part.copy
    }
    return { source, copy: isSameRecord(known?.copy, copy) ? known?.copy : copy, parts }
  }
}
