/** The examples in the documents, which `process/package.journey.test.ts` compiles where the package is installed. */
import { strict as assert } from "node:assert"
import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { test } from "vitest"

const docs = fileURLToPath(new URL("../docs/", import.meta.url))
const examples = join(docs, "examples")

test("the docs quote each example verbatim or link to it", () => {
  const text = ["../README.md", "effect.md", "layers.md", "python.md"]
    .map((name) => readFileSync(join(docs, name), "utf8")).join("\n")
  // A directory is a whole project, to which the docs only link.
  for (const { name } of readdirSync(examples, { withFileTypes: true }).filter((entry) => entry.isFile())) {
    const example = readFileSync(join(examples, name), "utf8")
    const language = name.split(".").at(-1)!.replace("py", "python")
    const isQuoted = text.includes(`\n\`\`\`${language}\n${example}\`\`\`\n`)
    assert.ok(isQuoted || text.includes(`](examples/${name})`), `${name} is neither quoted in full nor linked`)
  }
  const lines = ["own-game.ts", "two-nodes.ts"].flatMap((name) =>
    readFileSync(join(examples, name), "utf8").split("\n").filter((line) => !/^(?:\s*$|import|\/\*\*)/.test(line))
  )
  assert.ok(lines.length <= 40, `game and program have ${lines.length} lines`)
})

test("the tutorial's steps add up to its example", () => {
  const page = readFileSync(join(docs, "first-game.md"), "utf8")
  const blocks = (language: string) =>
    [...page.matchAll(new RegExp(`^\`\`\`${language}\\n([^]*?)^\`\`\``, "gm"))].map(([, code]) => code!)
  const [rules, main, countdown, tests] = blocks("ts")
  const without = (sign: string, hunk: string) =>
    hunk.split("\n").filter((line) => !line.startsWith(sign)).map((line) => line.slice(1)).join("\n")
  const finished = blocks("diff").reduce((code, hunk) => code.replace(without("+", hunk), without("-", hunk)), rules!)
  assert.deepEqual(
    [finished, `${main}\n${countdown}`, tests],
    ["game.ts", "src/main.ts", "game.test.ts"].map((name) => readFileSync(join(examples, "first-game", name), "utf8"))
  )
})
