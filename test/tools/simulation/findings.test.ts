/** Every bug that the simulator has found is pinned by a test that runs for every commit. */
import { transform } from "esbuild"
import { existsSync, readFileSync } from "node:fs"
import { assert, it } from "vitest"
import { parseAst } from "vitest/node"
import { findings } from "./findings.ts"

/** The parts of an ESTree node that are read here. */
interface Syntax {
  readonly type?: string
  readonly start: number
  readonly end: number
  readonly callee?: Syntax
  readonly arguments?: ReadonlyArray<Syntax>
  readonly value?: unknown
  readonly quasis?: ReadonlyArray<{ readonly value: { readonly cooked: string } }>
}

const definesTest = /^(?:inTime|test|it(?:\.(?:effect|scoped|live|scopedLive))?)$/

/**
 * The titles of the tests that a file always defines. It descends only into `describe` and loops, so it leaves out
 * whatever is under `slow`, `rarely`, `skip` or a condition.
 */
const titlesIn = async (source: string): Promise<ReadonlyArray<string>> => {
  const { code } = await transform(source, { loader: "ts" })
  const visit = (node: Syntax | null): ReadonlyArray<string> => {
    if (typeof node !== "object" || node === null) return []
    if (/^(?:If|Conditional|Logical|Variable|FunctionDeclaration)/.test(node.type ?? "")) return []
    if (node.callee === undefined) return Object.values(node).flatMap(visit)
    const callee = code.slice(node.callee.start, node.callee.end)
    if (callee === "describe") return node.arguments!.flatMap(visit)
    if (!definesTest.test(callee)) return []
    const { quasis, value } = node.arguments![0]!
    return [quasis?.map((part) => part.value.cooked).join("…") ?? String(value)]
  }
  return visit(parseAst(code))
}

const runsInCi = (file: string): boolean => file.endsWith(".test.ts") && !/\.(?:long|soak)\.|^compat\//.test(file)

it("tests that are long-only, skipped or commented out do not count", async () => {
  const source = `
    it("plain", () => {})
    describe("group", () => { for (const n of [1, 2]) inTime(\`with \${n} nodes\`, () => {}) })
    slow(it)("slow", () => {})
    slow(describe)("slow group", () => it("in a slow group", () => {}))
    rarely(() => { it("rare", () => {}) })
    if (soaked(false, true)) it("conditional", () => {})
    it.skip("skipped", () => {})
    // it("commented out", () => {})`
  assert.deepStrictEqual(await titlesIn(source), ["plain", "with … nodes"])
  assert.deepStrictEqual(["a.test.ts", "a.long.test.ts", "a.ts"].filter(runsInCi), ["a.test.ts"])
})

it("the tests that the findings name exist, and run in CI", async () => {
  const named = findings.flatMap(({ tests }) => tests)
  const titles = new Map<string, ReadonlyArray<string>>()
  for (const file of new Set(named.map(([one]) => one))) {
    const url = new URL(`../../${file}`, import.meta.url)
    if (runsInCi(file) && existsSync(url)) titles.set(file, await titlesIn(readFileSync(url, "utf8")))
  }
  const missing = named.filter(([file, title]) => titles.get(file)?.includes(title) !== true)
  assert.deepStrictEqual(missing, [], "keep these tests in CI, or name others in test/tools/simulation/findings.ts")
})
