/** Writes data, such as descriptions, as the source of a module. Equal objects are written once. */

const primitive = (value: unknown): string => {
  if (typeof value === "symbol") {
    const key = Symbol.keyFor(value)
    if (key === undefined) throw new TypeError(`${String(value)} is not a registered symbol.`)
    return `Symbol.for(${JSON.stringify(key)})`
  }
  if (typeof value === "function" || typeof value === "bigint") throw new TypeError(`A ${typeof value} is not data.`)
  return typeof value === "string" ? JSON.stringify(value) : Object.is(value, -0) ? "-0" : String(value)
}

/** Stands for an expression in data. */
export class Code {
  constructor(readonly text: string) {}
}

export class SourceWriter {
  private readonly names = new Map<object, string>()
  private readonly namesBySource = new Map<string, string>()
  /** The functions with which recursive descriptions refer to themselves. */
  private readonly thunks: Array<() => unknown> = []

  /**
   * An expression for the value, which may use the `declarations`.
   * @throws TypeError unless it is data.
   */
  expression(value: unknown): string {
    if (value instanceof Code) return value.text
    if (value instanceof RegExp) return String(value)
    if (typeof value === "symbol") return this.declare(`/* @__PURE__ */ ${primitive(value)}`)
    if (typeof value !== "object" || value === null) return primitive(value)
    const name = this.names.get(value) ?? this.declare(this.literal(value))
    this.names.set(value, name)
    return name
  }

  /** Call it last. */
  declarations(): string {
    const thunks: Array<string> = []
    for (const [at, thunk] of this.thunks.entries()) {
      thunks.push(`function $f${at}() { return ${this.expression(thunk())} }\n`)
    }
    return Array.from(this.namesBySource, ([source, name]) => `const ${name} = ${source}\n`).concat(thunks).join("")
  }

  private declare(source: string): string {
    const name = this.namesBySource.get(source) ?? `$${this.namesBySource.size}`
    this.namesBySource.set(source, name)
    return name
  }

  private literal(value: object): string {
    if (Array.isArray(value)) return `[${value.map((item) => this.expression(item)).join(", ")}]`
    if (![Object.prototype, null].includes(Object.getPrototypeOf(value))) {
      throw new TypeError(`An instance of ${value.constructor.name} is not data.`)
    }
    const fields = Reflect.ownKeys(value).map((key) => {
      const field = Reflect.get(value, key)
      const isThunk = key === "f" && Reflect.get(value, "_tag") === "Suspend"
      const name = typeof key === "symbol" || key === "__proto__" ? `[${this.expression(key)}]` : JSON.stringify(key)
      return `${name}: ${isThunk ? `$f${this.thunks.push(field) - 1}` : this.expression(field)}`
    })
    return `{ ${fields.join(", ")} }`
  }
}

/** A module with the same exports, which must be data, and without imports. */
export const moduleOf = (exported: Readonly<Record<string, unknown>>): string => {
  const writer = new SourceWriter()
  const lines = Object.entries(exported).map(([name, value]) => `export const ${name} = ${writer.expression(value)}\n`)
  return writer.declarations() + lines.join("")
}
