/**
 * Structs and tuples. A delta has one "changed" bit per field, followed by the deltas of the changed fields. Rare
 * fields come last, behind one shared bit that says whether any of them changed.
 */
import { generated } from "../GeneratedCode.ts"
import type { BitReader, BitWriter } from "./Bits.ts"
import type { Part } from "./Part.ts"
import { heldEntries } from "./Rounding.ts"
import { quoted } from "./Texts.ts"

export interface Field {
  /** The field's name, or its index in a tuple. */
  readonly name: string
  readonly part: Part
  /** Whether the field may be missing. `undefined` counts as missing. */
  readonly isOptional: boolean
  readonly isRare: boolean
}

type Values = { [name: string]: unknown }

/** Fields whose "changed" bits share one mask. */
interface Group {
  readonly fields: ReadonlyArray<Field>
  readonly isRare: boolean
}

const groupMax = 24

const groupsOf = (fields: ReadonlyArray<Field>, isRare: boolean): ReadonlyArray<Group> =>
  Array.from({ length: Math.ceil(fields.length / groupMax) }, (_, at) => ({
    fields: fields.slice(at * groupMax, (at + 1) * groupMax),
    isRare
  }))

/** Writes a group's delta. Returns whether any of its fields changed. */
const writeGroup = ({ fields, isRare }: Group, out: BitWriter, value: Values, base: Values): boolean => {
  const { at } = out
  const before = isRare ? 1 : 0
  out.bits(before, before + fields.length)
  let mask = 0
  for (let index = 0; index < fields.length; index++) {
    if (writeField(fields[index]!, out, value, base)) mask |= 1 << index
  }
  if (mask !== 0) out.set(at + before, mask)
  else if (isRare) {
    out.at = at
    out.bits(0, 1)
  }
  return mask !== 0
}

/** Writes a field's delta. An optional field that is in the base starts with a bit that says whether it was removed. */
const writeField = ({ isOptional, name, part }: Field, out: BitWriter, value: Values, base: Values): boolean => {
  const before = base[name]
  const after = value[name]
  if (Object.is(after, before)) return false
  const { at } = out
  const mayGo = isOptional && before !== undefined
  if (mayGo) out.bits(after === undefined ? 1 : 0, 1)
  if ((mayGo && after === undefined) || part.write(out, after, before)) return true
  out.at = at
  return false
}

type GroupWriter = (out: BitWriter, value: Values, base: Values) => boolean

/** `writeGroup` with the names of the fields built in, which takes half as long. */
const writerOf = (group: Group): GroupWriter => {
  const { fields, isRare } = group
  const ofField = (
    { isOptional, name }: Field,
    index: number
  ): string => `before = base[${JSON.stringify(name)}], after = value[${JSON.stringify(name)}]
    if (!Object.is(after, before)) {
      const at = out.at, mayGo = ${isOptional} && before !== undefined
      if (mayGo) out.bits(after === undefined ? 1 : 0, 1)
      if ((mayGo && after === undefined) || part${index}.write(out, after, before)) mask |= ${1 << index}
      else out.at = at
    }`
  const source = (): string => `return (out, value, base) => {
      let start = out.at, mask = 0, before, after
      out.bits(${+isRare}, ${+isRare + fields.length})
      ${fields.map(ofField).join("\n")}
      if (mask !== 0) out.set(start + ${+isRare}, mask)
      else if (${isRare}) out.at = start, out.bits(0, 1)
      return mask !== 0
    }`
  const parts = Object.fromEntries(fields.map(({ part }, index) => [`part${index}`, part]))
  return generated<GroupWriter>(source, parts) ?? ((out, value, base) => writeGroup(group, out, value, base))
}

const readGroup = ({ fields, isRare }: Group, from: BitReader, into: Values, base: Values): void => {
  const mask = isRare && from.bits(1) === 0 ? 0 : from.bits(fields.length)
  for (let index = 0; index < fields.length; index++) {
    const { isOptional, name, part } = fields[index]!
    const before = base[name]
    const mayBeMissing = isOptional && before === undefined
    if ((mask & 1 << index) === 0) {
      if (!mayBeMissing) into[name] = before
    } else if (!isOptional || mayBeMissing || from.bits(1) === 0) into[name] = part.read(from, before)
  }
}

const writeNew = ({ isOptional, name, part }: Field, out: BitWriter, value: Values): void => {
  if (isOptional) out.bits(value[name] === undefined ? 0 : 1, 1)
  if (!isOptional || value[name] !== undefined) part.write(out, value[name], undefined)
}

const readNew = ({ isOptional, name, part }: Field, from: BitReader, into: Values): void => {
  if (!isOptional || from.bits(1) === 1) into[name] = part.read(from, undefined)
}

const heldOf = (fields: ReadonlyArray<Field>): Pick<Part, "held"> => {
  const lossy = fields.filter(({ part }) => part.held !== undefined)
  const names = lossy.map(({ name }) => name)
  const heldAt = (at: number): NonNullable<Part["held"]> => lossy[at]!.part.held!
  return names.length === 0 ? {} : { held: (value, before, known) => heldEntries(names, heldAt, value, before, known) }
}

/** `empty` creates the object or array that decoded fields are put into. */
export const struct = (fields: ReadonlyArray<Field>, empty: () => object): Part => {
  const usual = fields.filter(({ isRare }) => !isRare)
  const rare = fields.filter(({ isRare }) => isRare)
  const ordered = [...usual, ...rare]
  const groups = [...groupsOf(usual, false), ...groupsOf(rare, true)]
  let writers: ReadonlyArray<GroupWriter> | undefined
  const shapeOf = ({ isOptional, name, part }: Field) => `${quoted(name)}${isOptional ? "?" : ""}:${part.shape}`
  return {
    ...heldOf(fields),
    shape: `{${usual.map(shapeOf).join()};${rare.map(shapeOf).join()}}`,
    write: (out, value, base) => {
      if (typeof value !== "object" || value === null) throw new TypeError(`${String(value)} is not an object`)
      if (base === undefined) {
        for (const field of ordered) writeNew(field, out, value)
        return true
      }
      writers ??= groups.map(writerOf)
      let changed = false
      for (const write of writers) changed = write(out, value, base) || changed
      return changed
    },
    read: (from, base) => {
      const value = empty() as Values
      if (base === undefined) { for (const field of ordered) readNew(field, from, value) }
      else for (const group of groups) readGroup(group, from, value, base)
      return value
    }
  }
}
