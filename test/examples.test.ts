/** The examples in the documents, which `process/package.journey.test.ts` compiles where the package is installed. */
import { strict as assert } from "node:assert"
import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { test } from "vitest"

const docs = fileURLToPath(new URL("../docs/", import.meta.url))
const examples = join(docs, "examples")

test("the docs show the examples verbatim", () => {
  const text = [
    "../README.md",
    "from-scratch.md",
    "simulate-your-own-program.md",
    "python.md",
    "raft-log.md",
    "test-your-program.md",
    "write-your-own-transport.md"
  ]
    .map((name) => readFileSync(join(docs, name), "utf8")).join("\n")
  // A directory is a whole project, to which the docs only link.
  for (const { name } of readdirSync(examples, { withFileTypes: true }).filter((entry) => entry.isFile())) {
    const example = readFileSync(join(examples, name), "utf8")
    const language = name.split(".").at(-1)!.replace("py", "python")
    assert.ok(text.includes(`\n\`\`\`${language}\n${example}\`\`\`\n`), `${name} differs`)
  }
  const lines = ["own-game.ts", "two-nodes.ts"].flatMap((name) =>
    readFileSync(join(examples, name), "utf8").split("\n").filter((line) => !/^(?:\s*$|import|\/\*\*)/.test(line))
  )
  assert.ok(lines.length <= 40, `game and program have ${lines.length} lines`)
})
