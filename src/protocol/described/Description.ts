/**
 * A schema as plain data, and the checks that follow from it. They need neither Effect nor generated code, so they also run
 * under a content security policy. `Describe.ts` makes a description from a schema. Its fields have the names of the schema's
 * syntax tree, so the view codec compiles either.
 */
import { isObject } from "../Records.ts"
import { type Limits, meets } from "./Limits.ts"

interface Annotated {
  /** Only in a description for the view codec. */
  readonly annotations?: Readonly<Record<symbol, unknown>>
}

interface Member extends Annotated {
  readonly type: Node
  readonly isOptional?: boolean
}

interface Tuple {
  readonly _tag: "TupleType"
  readonly elements: ReadonlyArray<Member>
  /** At most one. */
  readonly rest: ReadonlyArray<Member>
}

/** A struct or a record, but never both. */
interface Fields {
  readonly _tag: "TypeLiteral"
  readonly propertySignatures: ReadonlyArray<Member & { readonly name: string }>
  readonly indexSignatures: ReadonlyArray<{ readonly parameter: Node; readonly type: Node }>
}

export type Node =
  & Annotated
  & (
    | { readonly _tag: `${"String" | "Number" | "Boolean" | "Undefined" | "Never" | "Unknown" | "Any"}Keyword` }
    /** Bytes. */
    | { readonly _tag: "Declaration" }
    | { readonly _tag: "Literal"; readonly literal: unknown }
    | { readonly _tag: "Enums"; readonly enums: ReadonlyArray<readonly [name: string, value: unknown]> }
    /** Without `limits`, only the server runs the filter. */
    | { readonly _tag: "Refinement"; readonly from: Node; readonly limits?: Limits }
    | { readonly _tag: "Union"; readonly types: ReadonlyArray<Node> }
    | { readonly _tag: "Suspend"; readonly f: () => Node }
    | Tuple
    | Fields
  )

/** Describes values of the type `A`. */
export type Description<A> = Node & { readonly "~type"?: A }

/** The path to a value's first fault, with a dot before each key, or null if it has none. */
type Fault = string | null

const faultUnless = (isValid: boolean): Fault => isValid ? null : ""

const faultInTuple = ({ elements, rest: [each] }: Tuple, value: unknown, isExact: boolean): Fault => {
  if (!Array.isArray(value) || (each === undefined && value.length > elements.length)) return ""
  if (value.length < elements.length && !elements[value.length]!.isOptional) return `.${value.length}`
  for (let at = 0; at < value.length; at++) {
    const fault = faultIn((elements[at] ?? each!).type, value[at], isExact)
    if (fault !== null) return `.${at}${fault}`
  }
  return null
}

const faultInFields = (node: Fields, value: unknown, isExact: boolean): Fault => {
  const { indexSignatures: [entries], propertySignatures: fields } = node
  // To Effect, a struct without fields is any value but null and undefined.
  if (entries === undefined && fields.length === 0) return faultUnless(value !== null && value !== undefined)
  if (!isObject(value) || Array.isArray(value) || (isExact && value instanceof Uint8Array)) return ""
  for (const { isOptional, name, type } of fields) {
    const fault = Object.hasOwn(value, name) ? faultIn(type, value[name], isExact) : faultUnless(isOptional === true)
    if (fault !== null) return `.${name}${fault}`
  }
  if (entries === undefined && !isExact) return null
  for (const key of Object.keys(value)) {
    const fault = entries !== undefined && faultIn(entries.parameter, key, isExact) === null
      ? faultIn(entries.type, value[key], isExact)
      : faultUnless(!isExact || fields.some(({ name }) => name === key))
    if (fault !== null) return `.${key}${fault}`
  }
  return null
}

/** With `isExact`, a field that the schema does not name is a fault. */
export const faultIn = (node: Node, value: unknown, isExact: boolean): Fault => {
  switch (node._tag) {
    case "Literal":
      return faultUnless(value === node.literal)
    case "StringKeyword":
      return faultUnless(typeof value === "string")
    case "NumberKeyword":
      return faultUnless(typeof value === "number")
    case "BooleanKeyword":
      return faultUnless(typeof value === "boolean")
    case "UndefinedKeyword":
      return faultUnless(value === undefined)
    case "NeverKeyword":
      return ""
    case "UnknownKeyword":
    case "AnyKeyword":
      return null
    case "Declaration":
      return faultUnless(value instanceof Uint8Array)
    case "Enums":
      return faultUnless(node.enums.some(([, member]) => member === value))
    case "Refinement":
      return faultIn(node.from, value, isExact) ??
        faultUnless(passes(node, isExact ? value : withoutExcess(node.from, value)))
    case "Union":
      return faultUnless(node.types.some((type) => faultIn(type, value, isExact) === null))
    case "Suspend":
      return faultIn(node.f(), value, isExact)
    case "TupleType":
      return faultInTuple(node, value, isExact)
    case "TypeLiteral":
      return faultInFields(node, value, isExact)
  }
}

/** Whether a value of a filter's base schema passes the filter. */
export const passes = ({ limits }: { readonly limits?: Limits }, value: unknown): boolean =>
  limits === undefined || meets(limits, value)

/** Like `Schema.is`. */
export const matches = <A>(description: Description<A>, value: unknown): value is A =>
  faultIn(description, value, false) === null

export const guardOf = <A>(description: Description<A>) => (value: unknown): value is A => matches(description, value)

/** A value that matches the description, without the fields that it does not name. */
const withoutExcess = (node: Node, value: unknown): unknown => {
  if (!isObject(value)) return value
  switch (node._tag) {
    case "Refinement":
      return withoutExcess(node.from, value)
    case "Suspend":
      return withoutExcess(node.f(), value)
    case "Union":
      // The value matches one of the members.
      return withoutExcess(node.types.find((type) => matches(type, value))!, value)
    case "TupleType":
      return (value as unknown as ReadonlyArray<unknown>).map((item, at) =>
        withoutExcess((node.elements[at] ?? node.rest[0]!).type, item)
      )
    case "TypeLiteral": {
      const { indexSignatures: [entries], propertySignatures: fields } = node
      if (entries === undefined && fields.length === 0) return value
      return Object.fromEntries(
        Object.entries(value).flatMap(([key, field]) => {
          const member = entries && matches(entries.parameter, key) ? entries : fields.find(({ name }) => name === key)
          return member === undefined ? [] : [[key, withoutExcess(member.type, field)]]
        })
      )
    }
    default:
      return value
  }
}

/** Like `Schema.decodeUnknownSync`, but undefined if the value is invalid. A value without extra fields is not copied. */
export const decoded = <A>(description: Description<A>, value: unknown): A | undefined => {
  if (faultIn(description, value, true) === null) return value as A
  return matches(description, value) ? withoutExcess(description, value) as A : undefined
}
