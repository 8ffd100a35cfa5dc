/**
 * Instruments the source with block counters as it loads, for fuzzing only. V8's own coverage takes longer to read than
 * a hundred inputs take to run, and slows the code. So these counters guide the fuzzer, and V8's (`Coverage.ts`)
 * measure the result.
 */
import { parseAst, type Plugin } from "vite"

/** The parts of an ESTree node that matter for blocks. */
interface Syntax {
  readonly type: string
  readonly start: number
  readonly end: number
  readonly [field: string]: unknown
}

const isSyntax = (value: unknown): value is Syntax =>
  typeof value === "object" && value !== null && typeof (value as Syntax).type === "string"

const innerOf = (node: Syntax): ReadonlyArray<Syntax> => Object.values(node).flat().filter(isSyntax)

/** The conditionally executed children of each node type. */
const branches: Readonly<Record<string, ReadonlyArray<string>>> = {
  ArrowFunctionExpression: ["body"],
  AssignmentPattern: ["right"],
  CatchClause: ["body"],
  ConditionalExpression: ["consequent", "alternate"],
  DoWhileStatement: ["body"],
  ForInStatement: ["body"],
  ForOfStatement: ["body"],
  ForStatement: ["body"],
  FunctionDeclaration: ["body"],
  FunctionExpression: ["body"],
  IfStatement: ["consequent", "alternate"],
  LogicalExpression: ["right"],
  WhileStatement: ["body"]
}

/** String literals in the code serve as the fuzzer's dictionary. */
const isWord = (value: unknown): value is string => typeof value === "string" && value.length > 0 && value.length <= 32

/** Room for all blocks that the targets load. Each input clears and scans them, so more room makes fuzzing slower. */
const blocksMax = 2 ** 15

/** Inserts `$blocks[n]++` at the start of each block, numbering from `first`. */
export const counting = (
  code: string,
  first: number
): { readonly code: string; readonly blocks: number; readonly words: ReadonlySet<string> } => {
  const words = new Set<string>()
  const pieces: Array<{ readonly at: number; readonly text: string }> = []
  let blocks = 0
  const count = (): string => `$blocks[${first + blocks++}]++`
  const begin = (node: Syntax): void => {
    if (node.type === "BlockStatement") return void pieces.push({ at: node.start + 1, text: `${count()};` })
    const isStatement = node.type.endsWith("Statement")
    const [open, close] = isStatement ? [`{${count()};`, "}"] : [`(${count()},`, ")"]
    pieces.push({ at: node.start, text: open })
    // Insert before the enclosing block's text, which may end at the same position.
    const later = pieces.findIndex(({ at }) => at === node.end)
    pieces.splice(later === -1 ? pieces.length : later, 0, { at: node.end, text: close })
  }
  const afterBranch = (statements: unknown): void => {
    for (const [i, statement] of (statements as ReadonlyArray<Syntax>).entries()) {
      const before = (statements as ReadonlyArray<Syntax>)[i - 1]
      if (before?.type === "IfStatement") pieces.push({ at: statement.start, text: `${count()};` })
    }
  }
  const visit = (node: Syntax): void => {
    if (node.type === "ImportDeclaration") return
    if (node.type === "Literal" && isWord(node["value"])) words.add(node["value"])
    for (const field of branches[node.type] ?? []) {
      const branch = node[field]
      if (isSyntax(branch) && !(field === "alternate" && branch.type === "IfStatement")) begin(branch)
    }
    if (node.type === "BlockStatement") afterBranch(node["body"])
    if (node.type === "SwitchCase") {
      const [inner] = node["consequent"] as ReadonlyArray<Syntax>
      if (inner !== undefined) pieces.push({ at: inner.start, text: `${count()};` })
    }
    for (const inner of innerOf(node)) visit(inner)
  }
  visit(parseAst(code) as unknown as Syntax)
  let [made, from] = ["", 0]
  for (const { at, text } of pieces.sort((a, b) => a.at - b.at)) {
    made += code.slice(from, at) + text
    from = at
  }
  return { code: made + code.slice(from), blocks, words }
}

export const plugin = (): Plugin => {
  let first = 0
  return {
    name: "blocks",
    enforce: "post",
    transform: (code, id) => {
      if (!/\/src\/[^?]*\.tsx?$/.test(id) || id.includes("/node_modules/")) return null
      const counted = counting(code, first)
      first += counted.blocks
      if (first > blocksMax) throw new Error("blocksMax of test/fuzz/Blocks.ts is too low")
      const words = JSON.stringify([...counted.words])
      return {
        code:
          `const $blocks = globalThis.$blocks ??= new Uint8Array(${blocksMax});(globalThis.$words ??= []).push(...${words});${counted.code}`,
        map: null
      }
    }
  }
}
