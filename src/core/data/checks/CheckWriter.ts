/** What the generators of checks have in common. */
import type { SchemaAST } from "effect"
import { rangeOf } from "../../../protocol/Filters.ts"
import { generated } from "../GeneratedCode.ts"

/** Writes a function for each container in a schema. Of the schema, only quoted names and numbers enter the source. */
export abstract class CheckWriter {
  private readonly constants: Record<string, unknown> = {}
  private readonly functions: Array<string> = []

  /** The function with this body, or null where generated code is forbidden. */
  protected link<A>(helpers: Readonly<Record<string, unknown>>, body: () => string): A | null {
    Object.assign(this.constants, helpers)
    const source = (): string => {
      const check = this.define(body())
      return `${this.functions.join("\n")}\nreturn ${check}`
    }
    return generated(source, this.constants)
  }

  protected constant(value: unknown): string {
    const name = `constant${Object.keys(this.constants).length}`
    this.constants[name] = value
    return name
  }

  protected define(body: string): string {
    const name = `check${this.functions.length}`
    this.functions.push(`function ${name}(value, before) {\n${body}\n}`)
    return name
  }

  /** A condition under which the value is valid, if the schema allows only numbers, booleans, null or undefined. */
  protected scalar(ast: SchemaAST.AST, value: string): string | null {
    const range = rangeOf(ast)
    if (range !== null) {
      const isNumber = range.isWhole ? `Number.isSafeInteger(${value})` : `typeof ${value} === "number"`
      return `(${isNumber} && ${value} >= ${Number(range.min)} && ${value} <= ${Number(range.max)})`
    }
    switch (ast._tag) {
      case "BooleanKeyword":
        return `typeof ${value} === "boolean"`
      // An optional field allows it, but it is not plain data.
      case "UndefinedKeyword":
        return "false"
      case "Literal":
        return ["string", "bigint"].includes(typeof ast.literal) ? null : `${value} === ${this.constant(ast.literal)}`
      case "Union": {
        const members = ast.types.map((type) => this.scalar(type, value))
        return members.includes(null) ? null : `(${members.join(" || ")})`
      }
      default:
        return null
    }
  }
}
