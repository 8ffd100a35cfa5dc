/** Keeps the docs from going stale: code is type-checked or run, and pictures can be regenerated. */
import { existsSync, readdirSync, readFileSync } from "node:fs"
import { join, posix } from "node:path"
import { assert, test } from "vitest"
import { filesBelow } from "../scripts/filesBelow.js"
import { documents, root } from "../site/documents.js"

const read = (path: string): string => readFileSync(join(root, path), "utf8")

const blocks = documents.flatMap((document) =>
  [...read(document).matchAll(/^( *)```([cm]?[jt]sx?|typescript|javascript|py|python)\b.*\n([^]*?)^\1```/gm)].map((
    [, indent, language, code]
  ) => ({ document, language, code: code.replace(new RegExp(`^${indent}`, "gm"), "") }))
)

/** `npm run types` checks both folders. */
const examples = filesBelow(root, "docs/examples")
const fragments = filesBelow(root, "docs/fragments").filter((path) => !path.endsWith(".d.ts"))

test("every block of code is type-checked or run", () => {
  // test/journeys/browser/templateScripts.long.test.ts runs the templates. The docs quote them whole, or from one level of indentation.
  const templates = filesBelow(root, "program/templates").map(read).flatMap((
    text
  ) => [text, text.replace(/^ {2}/gm, "")])
  const checked = [...[...examples, ...fragments].map(read), ...templates]
  // That test runs the page's first block in each listed language.
  const run = new Set(
    [...read("test/journeys/process/eventRelay.ci.test.ts").matchAll(/\bexample\("(\w+)"/g)].map(([, language]) =>
      blocks.find((block) => block.document === "docs/event-relay.md" && block.language === language)
    )
  )
  const neither = blocks.filter((block) => !run.has(block) && !checked.some((file) => file.includes(block.code)))
  assert.deepEqual(neither, [], "put each into a file of docs/fragments, with the declarations that it needs")
})

test("every fragment is used by a document", () => {
  assert.deepEqual(fragments.filter((path) => !blocks.some(({ code }) => read(path).includes(code))), [])
})

/** The words that a page's prose sets as code. */
const namedIn = (path: string): ReadonlyArray<string> =>
  read(path).replace(/^```[^]*?^```/gm, "").match(/`[^`]+`/g)!.join().match(/\w+/g)!

test("the reference names every member of a game and of its context", () => {
  const members = read("src/games/form/Mistakes.ts").match(/\w+(?=: "(?:rule|schema|other)")/g)!
  const context = read("src/games/form/Context.ts").replace(/interface ContextTypes [^}]+/, "")
    .replace(/@internal \*\/\n.*/g, "")
    .match(/(?<=^ {2}(?:readonly )?)\w+(?=\??[:(<])/gm)!
  assert.includeMembers([...members, ...context], ["shownTimers", "lateJoin", "shuffle", "setOptions"])
  assert.includeMembers([...namedIn("docs/reference.md")], [...members, ...context])
})

test("the page on define says what replaces each function that old rules import", () => {
  const functions = read("src/upgrade/Define.ts").match(/(?<=export const )\w+(?= = \(state)/g)!
  assert.includeMembers(functions, ["emit", "setDeadline"])
  assert.includeMembers([...namedIn("docs/define.md")], functions)
})

test("the README's game has at most six members", () => {
  assert.include(read("README.md"), read("docs/fragments/readme-game.ts"))
  assert.isAtMost(read("docs/fragments/readme-game.ts").match(/^ {2}\w+:/gm)!.length, 6)
})

test("llms.txt links to every page of the manual", () => {
  const linked = [...read("llms.txt").match(/(?<=\]\()[^)]+/g)!]
  assert.includeMembers(linked, documents.filter((path) => /^docs\/[^/]+$/.test(path)))
  assert.includeMembers(documents, linked)
})

/** GitHub's anchors for a page's headings. */
const anchorsOf = (path: string): ReadonlyArray<string> =>
  [...read(path).replace(/^ *```[^]*?^ *```/gm, "").matchAll(/^#+ (.+)/gm)]
    .map(([, title]) => title.toLowerCase().replace(/[^\p{L}\p{N} _-]/gu, "").replaceAll(" ", "-"))

test("the packed manual's links lead to packed files and to their headings", () => {
  const patterns: ReadonlyArray<string> = JSON.parse(read("package.json")).files
  const matches = (pattern: string, path: string) =>
    new RegExp(`^${pattern.replaceAll(".", "\\.").replaceAll(/\*+/g, "[^/]*")}(?:/|$)`).test(path)
  const isPacked = (path: string) =>
    existsSync(join(root, path)) && patterns.some((one) => matches(one, path)) &&
    !patterns.some((one) => one.startsWith("!") && matches(one.slice(1), path))
  const links = [...documents, "llms.txt"].filter(isPacked).flatMap((document) =>
    [...read(document).replace(/^ *```[^]*?^ *```/gm, "").matchAll(/\]\((?!\w+:)([^)#\s]*)(?:#([^)\s]*))?\)/g)]
      .map(([, path, anchor]) => ({ document, target: path ? posix.join(document, "..", path) : document, anchor }))
  )
  assert.isAbove(links.length, 300)
  const dead = links.filter(({ anchor, target }) =>
    !isPacked(target) || (anchor && !anchorsOf(target).includes(anchor))
  )
  assert.deepEqual(dead.map(({ anchor = "", document, target }) => `${document}: ${target}#${anchor}`), [])
})

test("every picture is generated by a script", () => {
  const scripts = ["scripts", "bench", "test/journeys/browser"].flatMap((folder) => filesBelow(root, folder))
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
