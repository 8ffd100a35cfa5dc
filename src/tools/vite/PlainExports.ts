/**
 * Moves the constants and helpers of a game's file into a module of their own, which a page can import without the rules.
 * The file imports them from there, so each still exists once.
 *
 * A declaration is plain if it calls nothing while it loads, and mentions only other plain declarations of the file. Names are
 * compared without regard to scopes, which can only leave more in the file.
 */
import { nameOf, type Program, type Syntax, without } from "./Syntax.ts"

const isFunction = ({ type }: Syntax): boolean => /^(?:Arrow)?Function(?:Declaration|Expression)$/.test(type)

/** The nodes of a tree, without the names of properties. It does not look inside those that `isClosed`. */
function* nodesIn(value: unknown, isClosed = (_node: Syntax): boolean => false): Generator<Syntax> {
  if (typeof value !== "object" || value === null) return
  const node = value as Syntax
  if (typeof node.type === "string") {
    yield node
    if (isClosed(node)) return
  }
  for (const [field, inner] of Object.entries(node)) {
    if (node["computed"] || (field !== "key" && field !== "property")) yield* nodesIn(inner, isClosed)
  }
}

const namesIn = (tree: unknown): ReadonlyArray<string> =>
  Array.from(nodesIn(tree)).filter(({ type }) => type === "Identifier").map(nameOf)

const inert = new RegExp(
  "^(?:Identifier|Literal|Property|SpreadElement|Template(?:Literal|Element)|"
    + "(?:Array|Binary|Conditional|Logical|Member|Object|Parenthesized|Unary)Expression)$"
)

/** An empty list or object is there to be filled, perhaps by a function that gets it as an argument. */
const isEmpty = (node: Syntax): boolean => (node["elements"] ?? node["properties"])?.length === 0

const isInert = ({ id, init }: Syntax): boolean =>
  id.type === "Identifier" && !isEmpty(init) &&
  Array.from(nodesIn(init, isFunction)).every((node) => isFunction(node) || inert.test(node.type))

const mutators = /^(?:copyWithin|fill|pop|push|reverse|shift|sort|splice|unshift)$/

/** The expression whose value this node changes, if any. */
const targetOf = (node: Syntax): Syntax | undefined => {
  if (node.type === "AssignmentExpression") return node["left"]
  if (node.type === "UpdateExpression" || node["operator"] === "delete") return node["argument"]
  const callee = node.type === "CallExpression" && node["callee"].type === "MemberExpression" ? node["callee"] : null
  if (callee?.object.name === "Object" && /^(?:assign|define)/.test(callee.property.name)) return node["arguments"][0]
  return mutators.test(callee?.property.name) ? callee : undefined
}

const rootOf = (node: Syntax): Syntax => node.type === "MemberExpression" ? rootOf(node["object"]) : node

interface Statement {
  readonly node: Syntax
  readonly declares: ReadonlyArray<string>
  readonly mentions: ReadonlyArray<string>
  readonly isExported: boolean
  readonly isInert: boolean
}

const statementOf = (node: Syntax): Statement => {
  const declaration: Syntax = node["declaration"] ?? node
  const parts: ReadonlyArray<Syntax> = declaration["declarations"] ?? [declaration]
  const bindings = node.type === "ImportDeclaration"
    ? node["specifiers"].map(({ local }: Syntax) => local)
    : parts.map(({ id }) => id)
  const hoisted = Array.from(nodesIn(node, isFunction)).flatMap((inner) =>
    inner["kind"] === "var" ? inner["declarations"] : []
  )
  return {
    node,
    declares: namesIn([bindings, hoisted.map(({ id }) => id)]),
    mentions: namesIn(node),
    isExported: node.type === "ExportNamedDeclaration",
    isInert: node.type !== "ExportDefaultDeclaration" &&
      (declaration.type === "FunctionDeclaration" || (declaration["kind"] === "const" && parts.every(isInert)))
  }
}

/** The plain exports, and the declarations that they need. */
const plainStatements = (program: Program): ReadonlyArray<Statement> => {
  const all = (program.body as ReadonlyArray<Syntax>).map(statementOf)
  // Without the rest of the file, a value that it changes would be incomplete.
  const changed = new Set([
    ...Array.from(nodesIn(program.body), targetOf).flatMap((target) => target ? rootOf(target)["name"] ?? [] : []),
    ...all.flatMap(({ mentions, node }) => node.type.endsWith("Statement") ? mentions : [])
  ])
  const needsOf = ({ mentions }: Statement) =>
    all.filter(({ declares }) => declares.some((name) => mentions.includes(name)))
  const needs = new Map(all.map((statement) => [statement, needsOf(statement)]))
  const isPlain = ({ declares, isInert }: Statement): boolean => isInert && !declares.some((name) => changed.has(name))
  const plain = new Set(
    all.filter(({ isExported }) => isExported).flatMap((statement) => {
      const closure = new Set([statement])
      for (const member of closure) for (const needed of needs.get(member)!) closure.add(needed)
      return [...closure].every(isPlain) ? [...closure] : []
    })
  )
  return all.filter((statement) => plain.has(statement))
}

export interface Split {
  /** The plain exports. */
  readonly names: ReadonlyArray<string>
  /** The module that declares them. */
  readonly plain: string
  /** The game's file without them. */
  readonly rest: string
}

/** `plainId` is the module from which the rest imports them. Null if the file has no plain export. */
export const split = (code: string, program: Program, plainId: string): Split | null => {
  const moved = plainStatements(program)
  if (moved.length === 0) return null
  const nodes = moved.map(({ node }) => node)
  const others = (program.body as ReadonlyArray<Syntax>).filter((node) => !nodes.includes(node))
  const names = moved.flatMap(({ declares, isExported }) => isExported ? declares : [])
  const inner = moved.flatMap(({ declares, isExported }) => isExported ? [] : declares)
  const importing = `import { ${[...names, ...inner].join(", ")} } from ${JSON.stringify(plainId)}`
  return {
    names,
    plain: `${without(code, others)}\nexport { ${inner.join(", ")} }\n`,
    rest: `${without(code, nodes)}\n${importing}\nexport { ${names.join(", ")} }\n`
  }
}
