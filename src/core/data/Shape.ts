/**
 * Hashes the structure of schemas, giving the same number in every program with the same schemas. Bounds are omitted,
 * because the bounds that a schema reports depend on the release that built it.
 */
import type { Schema, SchemaAST } from "effect"
import { hashedAsKey, unhashedKey } from "../../protocol/Unhashed.ts"
import { hash } from "./StateHash.ts"

type Suspended = ReadonlyArray<SchemaAST.AST>

const shapeOf = (given: SchemaAST.AST, within: Suspended): unknown => {
  const ast = given.annotations[hashedAsKey] as SchemaAST.AST | undefined ?? given
  const all = (asts: ReadonlyArray<SchemaAST.AST>) => asts.map((inner) => shapeOf(inner, within))
  switch (ast._tag) {
    case "Literal":
      return [ast._tag, String(ast.literal)]
    case "Refinement":
    case "Transformation":
      return shapeOf(ast.from, within)
    case "Union":
      return [ast._tag, ...all(ast.types)]
    case "TupleType":
      return [
        ast._tag,
        ast.elements.map(({ isOptional, type }) => [isOptional, shapeOf(type, within)]),
        all(ast.rest.map(({ type }) => type))
      ]
    case "TypeLiteral":
      return [
        ast._tag,
        ast.propertySignatures
          .filter(({ isOptional, type }) => !(isOptional && unhashedKey in type.annotations))
          .map(({ isOptional, name, type }) => [String(name), isOptional, shapeOf(type, within)] as const)
          .sort(([a], [b]) => a < b ? -1 : 1),
        ast.indexSignatures.map(({ parameter, type }) => all([parameter, type]))
      ]
    case "Suspend": {
      const inner = ast.f()
      const again = within.indexOf(inner)
      return again >= 0 ? [ast._tag, again] : shapeOf(inner, [...within, inner])
    }
    default:
      return [ast._tag]
  }
}

/** The structural hash of the schemas, as an unsigned 32-bit integer. */
export const shapeHash = (schemas: ReadonlyArray<Schema.Schema.All>): number =>
  hash(schemas.map(({ ast }) => shapeOf(ast, [])))

/** The hash of the schemas that all nodes of a game must share. */
export const gameShape = (
  { Action, Command, Input, PrivateView, State }:
    & Record<"Input" | "State", Schema.Schema.All>
    & Partial<Record<"Action" | "Command" | "PrivateView", Schema.Schema.All>>
): number => shapeHash([State, Input, Action, PrivateView, Command].filter((schema) => schema !== undefined))
