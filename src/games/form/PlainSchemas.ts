/**
 * Finds fields that a `State` schema requires to be something other than plain data. No node could ever accept a snapshot of
 * such a game. Fields that can be absent, empty or plain are left to the checks of the running state.
 */
import { Schema, SchemaAST } from "effect"
import { kindOf, type NotPlain, statePath } from "../../core/data/Plain.ts"
import { isContainer, own } from "../../core/data/StateHash.ts"

const within = (key: string | number, ast: SchemaAST.AST, sample: unknown): NotPlain | null => {
  const found = find(ast, isContainer(sample) ? own(sample, String(key)) : undefined)
  return found && { ...found, path: [key, ...found.path] }
}

/** A declaration is an opaque predicate, so it is asked whether it accepts the sample without its class. */
const declared = (ast: SchemaAST.Declaration, sample: unknown): string | null =>
  isContainer(sample) && !Schema.is(Schema.make(ast))({ ...sample }) ? kindOf(sample) : null

const find = (ast: SchemaAST.AST, sample: unknown): NotPlain | null => {
  const here = (what: string | null): NotPlain | null => what === null ? null : { path: [], what }
  switch (ast._tag) {
    case "BigIntKeyword":
      return here("a bigint")
    case "SymbolKeyword":
    case "UniqueSymbol":
      return here("a symbol")
    case "UndefinedKeyword":
      return here("undefined")
    case "Literal":
      return here(kindOf(ast.literal))
    case "Declaration":
      return here(declared(ast, sample))
    case "Refinement":
      return find(ast.from, sample)
    case "Union": {
      const members = ast.types.map((member) => find(member, sample))
      return members.includes(null) ? null : members[0]!
    }
    case "TupleType":
      return ast.elements.map(({ isOptional, type }, at) => isOptional ? null : within(at, type, sample))
        .find(Boolean) ?? null
    case "TypeLiteral":
      return ast.propertySignatures.map(({ isOptional, name, type }) =>
        isOptional || typeof name === "symbol" ? null : within(name, type, sample)
      ).find(Boolean) ?? null
    default:
      return null
  }
}

/** Describes the first such field, or returns null. `sample` is a state that matches the schema. */
export const notPlainField = (State: Schema.Schema.AnyNoContext, sample: unknown): string | null => {
  const found = find(SchemaAST.typeAST(State.ast), sample)
  return found && `the State schema requires ${statePath(found.path)} to be ${found.what}, which cannot be sent to `
      + "other nodes. Use only null, booleans, numbers, strings, Uint8Arrays, arrays and records"
}
