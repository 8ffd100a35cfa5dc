/** Writes data, such as descriptions, as the source of a module. Equal objects are written once. */

/** The name of an object until `finish`. It begins with a character for private use. */
const placeholders = /\u{f0000}(\d+);/gu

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
   * An expression for the value, to be used in the argument of `finish`.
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

  /** Completes statements that contain expressions. An object that occurs once is written in place, which compresses better. */
  finish(statements: string): string {
    let body = statements
    for (const [at, thunk] of this.thunks.entries()) {
      body += `function $f${at}() { return ${this.expression(thunk())} }\n`
    }
    const sources = [...this.namesBySource.keys()]
    const uses = sources.map(() => 0)
    for (const [, at] of (sources.join() + body).matchAll(placeholders)) uses[Number(at)]!++
    const filled = (text: string): string =>
      text.replace(placeholders, (_, at: string) => uses[Number(at)] === 1 ? filled(sources[Number(at)]!) : `$${at}`)
    return sources.map((source, at) => uses[at]! > 1 ? `const $${at} = ${filled(source)}\n` : "").join("") +
      filled(body)
  }

  private declare(source: string): string {
    const name = this.namesBySource.get(source) ?? `\u{f0000}${this.namesBySource.size};`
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
  return writer.finish(lines.join(""))
}
