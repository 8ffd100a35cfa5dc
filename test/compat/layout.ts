/** Describes the structure of stored data, one field per line, without using the product's own readers. */
import type { SchemaAST } from "effect"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { DatabaseSync } from "node:sqlite"
import { filesIn } from "./project.ts"

const tagOf = ({ propertySignatures }: SchemaAST.TypeLiteral): string => {
  const tag = propertySignatures.find(({ name }) => name === "_tag")?.type
  return tag?._tag === "Literal" ? `<${tag.literal}>` : ""
}

/** Every path in the encoded form of a schema, with the type or literal values allowed there. */
export const schemaFields = (ast: SchemaAST.AST, path: string): ReadonlyArray<string> => {
  switch (ast._tag) {
    case "Refinement":
    case "Transformation":
      return schemaFields(ast.from, path)
    case "Union":
      return ast.types.flatMap((member) => schemaFields(member, path))
    case "TupleType":
      return [
        ...ast.elements.flatMap(({ type }, index) => schemaFields(type, `${path}[${index}]`)),
        ...ast.rest.flatMap(({ type }) => schemaFields(type, `${path}[]`))
      ]
    case "TypeLiteral":
      return [
        ...ast.propertySignatures.flatMap(({ name, type }) =>
          schemaFields(type, `${path}${tagOf(ast)}.${String(name)}`)
        ),
        ...ast.indexSignatures.flatMap(({ type }) => schemaFields(type, `${path}.*`))
      ]
    case "Literal":
      return [`${path} ${JSON.stringify(ast.literal)}`]
    default:
      return [`${path} ${ast._tag.replace("Keyword", "").toLowerCase()}`]
  }
}

export const jsonFields = (value: unknown, path: string): ReadonlyArray<string> =>
  Array.isArray(value)
    ? value.flatMap((item) => jsonFields(item, `${path}[]`))
    : typeof value === "object" && value !== null
    ? Object.entries(value).flatMap(([name, field]) => jsonFields(field, `${path}.${name}`))
    : [`${path} ${value === null ? "null" : typeof value}`]

const columns = (file: string): ReadonlyArray<string> => {
  const database = new DatabaseSync(file)
  try {
    database.exec("pragma locking_mode = exclusive")
    return database.prepare(
      `select t.name || '.' || c.name || ' at ' || c.cid as line
       from sqlite_master as t, pragma_table_info(t.name) as c where t.type = 'table'`
    ).all().map(({ line }) => String(line))
  } finally {
    database.close()
  }
}

/** The fields of the JSON files and the columns of the databases in a data directory. */
export const layoutOf = (directory: string): ReadonlyArray<string> =>
  filesIn(directory).flatMap((path) => {
    const file = join(directory, path)
    const lines = path.endsWith(".json")
      ? jsonFields(JSON.parse(readFileSync(file, "utf8")), "")
      : path.endsWith(".sqlite")
      ? columns(file)
      : []
    return lines.map((line) => `${path.replace(/[0-9a-f]{16}/, "GROUP")} ${line}`)
  })
