/** What the documents show cannot go stale unseen: code is checked or run, and pictures can be made again. */
import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { assert, test } from "vitest"
import { filesBelow } from "../bin/sources.js"
import { documents, root } from "../site/documents.js"

const read = (path: string): string => readFileSync(join(root, path), "utf8")

const blocks = documents.flatMap((document) =>
  [...read(document).matchAll(/^( *)```([cm]?[jt]sx?|typescript|javascript|py|python)\b.*\n([^]*?)^\1```/gm)].map((
    [, indent, language, code]
  ) => ({ document, language, code: code.replace(new RegExp(`^${indent}`, "gm"), "") }))
)

/** `npm run types` checks both folders. */
const examples = filesBelow(root, "docs/examples")
const fragments = filesBelow(root, "docs/fragments")

test("every block of code is type-checked or run", () => {
  const checked = [...examples, ...fragments].map(read)
  // That test runs the page's first block in each language that it names.
  const run = new Set(
    [...read("test/process/eventRelay.test.ts").matchAll(/\bexample\("(\w+)"/g)].map(([, language]) =>
      blocks.find((block) => block.document === "docs/event-relay.md" && block.language === language)
    )
  )
  const neither = blocks.filter((block) => !run.has(block) && !checked.some((file) => file.includes(block.code)))
  assert.deepEqual(neither, [], "put each into a file of docs/fragments, with the declarations that it needs")
})

test("every fragment is shown by a document", () => {
  assert.deepEqual(fragments.filter((path) => !blocks.some(({ code }) => read(path).includes(code))), [])
})

test("a script makes every picture", () => {
  const scripts = ["bin", "bench", "test/browser"].flatMap((folder) => filesBelow(root, folder))
    .filter((path) => /\.[jt]s$/.test(path)).map(read)
  const charts = new Set(
    documents.flatMap((path) => read(path).match(/(?<=bench .*--chart )[\w.-]+/g) ?? [])
  )
  const unmade = readdirSync(join(root, "docs/images")).sort()
    .filter((name) => !charts.has(name) && !scripts.some((script) => script.includes(`docs/images/${name}`)))
  assert.deepEqual(
    unmade,
    [],
    "let a script write docs/images/NAME, or show the bench's command with --chart NAME"
  )
})
