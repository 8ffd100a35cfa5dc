/** Embeds source code in the course: a line such as "See `compare` in `src/a.ts`." is replaced by that declaration. */
import { readFileSync } from "node:fs"
import { resolve } from "node:path"

const root = resolve(import.meta.dirname, "..")

/** The source of a constant or method with its comment, found by indentation. @param {string} path @param {string} name */
const declarationOf = (path, name) => {
  const lines = readFileSync(path, "utf8").split("\n")
  const declares = new RegExp(`^ *(?:export )?const ${name}\\b|^  (?:private )?${name}\\(.*\\{$`)
  let first = lines.findIndex((line) => declares.test(line))
  if (first === -1) throw new Error(`${path} does not declare ${name}. Update the excerpt in docs/tutorial.`)
  const depth = lines[first].search(/\S/)
  const isBeyond = (/** @type {string} */ line) =>
    line !== "" && line.search(/\S/) <= depth && !/^[)}\]]/.test(line.slice(depth))
  const end = lines.findIndex((line, at) => at > first && isBeyond(line))
  while (/^ *\/?\*/.test(lines[first - 1])) first--
  return lines.slice(first, end).map((line) => line.slice(depth)).join("\n").trimEnd()
}

/** Throws if a declaration is missing. @param {string} markdown */
export const withExcerpts = (markdown) =>
  markdown.replace(
    /^See `(\w+)` in `(src\/\S+)`\.$/gm,
    (_, name, path) => `\`\`\`ts\n// ${path}\n${declarationOf(resolve(root, path), name)}\n\`\`\``
  )
