/**
 * Compiles all mutants into one program (mutant schemata: Untch, Offutt and Harrold, ISSTA 1993). Each edited function
 * gets a second body, which runs while `globalThis.activeMutant` is that mutant's name. One build and one warm process
 * then serve every mutant. Only the test bundle contains the switches.
 */
import { transformSync } from "esbuild"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { parseAst } from "vite"
import type { Edit } from "./Mutant.ts"

export const sourceDirectory = join(import.meta.dirname, "..", "..", "src")

interface Named {
  readonly name: string
  readonly edits: ReadonlyArray<Edit>
}

interface Node {
  readonly type: string
  readonly start: number
  readonly end: number
  readonly body?: unknown
}

/** A syntax node with the text of its whole file. */
interface Syntax {
  readonly node: Node
  readonly code: string
}

const parse = (typescript: string): Syntax => {
  const tsconfigRaw = { compilerOptions: { verbatimModuleSyntax: true } }
  const { code } = transformSync(typescript, { loader: "ts", tsconfigRaw })
  return { code, node: parseAst(code) as unknown as Node }
}

const textOf = ({ code, node }: Syntax): string => code.slice(node.start, node.end)

const childrenOf = ({ code, node }: Syntax): ReadonlyArray<Syntax> =>
  Object.values(node).flat().filter((value): value is Node => typeof value?.start === "number")
    .sort((a, b) => a.start - b.start).map((child) => ({ code, node: child }))

/** The node's own tokens, with a placeholder for each child. */
const outlineOf = (syntax: Syntax): string => {
  let [outline, at] = ["", syntax.node.start]
  for (const { node } of childrenOf(syntax)) {
    outline += `${syntax.code.slice(at, node.start)}#`
    at = node.end
  }
  outline += syntax.code.slice(at, syntax.node.end)
  // Parentheses around an arrow function's result are not part of its body's node.
  return syntax.node.type === "ArrowFunctionExpression" ? outline.replace(/[()\s]/g, "") : outline
}

type Bodies = readonly [original: Syntax, mutated: Syntax]

/** For each difference between two trees, the innermost function bodies around it, or null at the top level. */
const changedBodies = (original: Syntax, mutated: Syntax, around: Bodies | null): ReadonlyArray<Bodies | null> => {
  if (textOf(original) === textOf(mutated)) return []
  if (original.node.type !== mutated.node.type || outlineOf(original) !== outlineOf(mutated)) return [around]
  const others = childrenOf(mutated)
  return childrenOf(original).flatMap((child, at) => {
    const isBody = original.node.type.includes("Function") && child.node === original.node.body
    return changedBodies(child, others[at]!, isBody ? [child, others[at]!] : around)
  })
}

type Insertion = readonly [at: number, text: string]

const switchOf = (name: string, [{ node }, mutated]: Bodies): ReadonlyArray<Insertion> => {
  const isActive = `globalThis.activeMutant === ${JSON.stringify(name)}`
  return node.type === "BlockStatement"
    ? [[node.start + 1, ` if (${isActive}) { ${textOf(mutated)} return; }`]]
    : [[node.start, `(${isActive} ? (${textOf(mutated)}) : `], [node.end, ")"]]
}

const applyEdit = (name: string) => (text: string, { file, from, to }: Edit): string => {
  const parts = text.split(from)
  if (parts.length === 2) return parts.join(to)
  throw new Error(
    `Mutant "${name}" quotes ${JSON.stringify(from)}, which occurs ${parts.length - 1} times in src/${file}. `
      + "Update the edit so that it matches exactly once."
  )
}

/** Compiles one TypeScript file to JavaScript with a switch for each mutant. Throws if an edit does not apply. */
export const withSwitches = (typescript: string, mutants: ReadonlyArray<Named>): string => {
  const original = parse(typescript)
  const insertions = mutants.flatMap(({ edits, name }) => {
    const changed = new Set(changedBodies(original, parse(edits.reduce(applyEdit(name), typescript)), null))
    if (changed.size === 0) throw new Error(`Mutant "${name}" changes no code in src/${edits[0]!.file}.`)
    return [...changed].flatMap((bodies) => {
      if (bodies !== null) return switchOf(name, bodies)
      throw new Error(`Mutant "${name}" edits the top level of src/${edits[0]!.file}. Edit a function body instead.`)
    })
  })
  return insertions.sort(([a], [b]) => b - a)
    .reduce((code, [at, text]) => code.slice(0, at) + text + code.slice(at), original.code)
}

/** The JavaScript of every edited source file, by absolute path. Throws one error that lists every unusable file. */
export const switchedSources = (mutants: ReadonlyArray<Named>): ReadonlyMap<string, string> => {
  const sources = new Map<string, string>()
  const problems: Array<string> = []
  for (const file of new Set(mutants.flatMap(({ edits }) => edits.map((one) => one.file)))) {
    const path = join(sourceDirectory, file)
    const here = mutants.map(({ edits, name }) => ({ name, edits: edits.filter((one) => one.file === file) }))
    try {
      sources.set(path, withSwitches(readFileSync(path, "utf8"), here.filter(({ edits }) => edits.length > 0)))
    } catch (error) {
      problems.push((error as Error).message)
    }
  }
  if (problems.length > 0) throw new Error(problems.join("\n"))
  return sources
}
