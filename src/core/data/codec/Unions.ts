/** Unions: the member's index, followed by the value. The value is a delta if the base is of the same member. */
import type { SchemaAST } from "effect"
import { Unreadable } from "./Bits.ts"
import { widthOf } from "./Numbers.ts"
import type { Part } from "./Part.ts"
import type { CodecTools } from "./Tools.ts"

export interface Member {
  readonly is: (value: unknown) => boolean
  readonly part: Part
}

/** Members are tried in order, so the last one may be a catch-all. */
export const union = (members: ReadonlyArray<Member>): Part => {
  const width = widthOf(members.length)
  const memberOf = (value: unknown): number => {
    for (let at = 0; at < members.length; at++) if (members[at]!.is(value)) return at
    return -1
  }
  return {
    ...(members.some(({ part }) => part.held !== undefined) && {
      held: (value, before, known) => {
        const at = memberOf(value)
        const isSame = before !== undefined && memberOf(before) === at
        return members[at]?.part.held?.(value, isSame ? before : undefined, known) ?? value
      }
    }),
    shape: `(${members.map(({ part }) => part.shape).join("|")})`,
    write: (out, value, base) => {
      const at = memberOf(value)
      if (at < 0) throw new TypeError(`${String(value)} matches no member of the union`)
      const before = base !== undefined && memberOf(base) === at ? base : undefined
      out.bits(at, width)
      return members[at]!.part.write(out, value, before)
    },
    read: (from, base) => {
      const at = from.bits(width)
      const member = members[at]
      if (member === undefined) throw new Unreadable("unknown union member")
      return member.part.read(from, base !== undefined && memberOf(base) === at ? base : undefined)
    }
  }
}

type Literals = ReadonlyArray<unknown>

/** The values of a schema that has a fixed, finite set of them, otherwise null. */
export const literalsOf = (ast: SchemaAST.AST): Literals | null => {
  switch (ast._tag) {
    case "Literal":
      return [ast.literal]
    case "UndefinedKeyword":
      return [undefined]
    case "BooleanKeyword":
      return [false, true]
    case "Enums":
      return ast.enums.map(([, value]) => value)
    case "Union": {
      const all = ast.types.map(literalsOf)
      return all.includes(null) ? null : [...new Set(all.flat())]
    }
    default:
      return null
  }
}

const unfiltered = (ast: SchemaAST.AST): SchemaAST.AST => ast._tag === "Refinement" ? unfiltered(ast.from) : ast

/**
 * Each struct's literal values for the field `name`, or null if that field does not discriminate between the structs.
 */
const apartBy = (name: PropertyKey, types: ReadonlyArray<SchemaAST.AST>): ReadonlyArray<Literals> | null => {
  const all = types.map((type) => {
    const field = type._tag === "TypeLiteral" ? type.propertySignatures.find((field) => field.name === name) : undefined
    return field === undefined || field.isOptional ? null : literalsOf(field.type)
  })
  if (all.includes(null)) return null
  const values = all.flat()
  return new Set(values).size === values.length ? all as ReadonlyArray<Literals> : null
}

/**
 * Builds a guard for each member. A single member needs no check, and structs use a discriminating field if they have
 * one.
 */
export const guardsOf = (
  types: ReadonlyArray<SchemaAST.AST>,
  { exactGuardOf, guardOf }: CodecTools
): ReadonlyArray<Member["is"]> => {
  if (types.length === 1) return [() => true]
  const structs = types.map(unfiltered)
  const [first] = structs
  const names = first?._tag === "TypeLiteral" ? first.propertySignatures.map(({ name }) => name) : []
  for (const name of names) {
    const apart = apartBy(name, structs)
    if (apart === null) continue
    return apart.map((values) => (value) =>
      typeof value === "object" && value !== null && values.includes((value as { [name: PropertyKey]: unknown })[name])
    )
  }
  // Prefer an exact match, because the first loose match could drop fields that its schema does not name.
  const exact = types.map(exactGuardOf)
  return types.map(guardOf).map((fits, at) => (value) =>
    exact[at]!(value) || (fits(value) && !exact.some((is) => is(value)))
  )
}
