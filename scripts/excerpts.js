/**
 * Embeds source code in the tutorial: a line such as [`compare`](../../src/a.ts "excerpt") is replaced by that
 * declaration.
 */
import { readFileSync } from "node:fs"
import { dirname, relative, resolve } from "node:path"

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

/** Throws if a declaration is missing. @param {string} markdown @param {string} file the path of the Markdown file */
export const withExcerpts = (markdown, file) =>
  markdown.replace(/^\[`(\w+)`\]\((\S+) "excerpt"\)$/gm, (_, name, link) => {
    const path = resolve(dirname(file), link)
    return `\`\`\`ts\n// ${relative(root, path).replaceAll("\\", "/")}\n${declarationOf(path, name)}\n\`\`\``
  })
