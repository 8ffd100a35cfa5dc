#!/usr/bin/env node
/** Draws the import diagrams in docs/architecture from the source code. */
import { existsSync, readFileSync, writeFileSync } from "node:fs"
import { join, resolve } from "node:path"
import { filesBelow } from "../filesBelow.js"
import { groupAt, moduleAt, threadEntry } from "./imports.js"
import { codeFile, sourceOf } from "./sources.js"

const help = `Usage: node scripts/architecture/draw.js [--root DIR]

Draws the imports between the modules of src, and between the groups of src/layers, as Mermaid diagrams. Each goes
between its two markers in docs/architecture. Implied arrows are left out: given A → B → C, there is no A → C.
The architecture check fails if a diagram is out of date.

  --root DIR  the project to draw (default: this one)
  --help      show this help`

/** For each diagram, the box that a source file belongs to, or null. @type {Record<string, (path: string) => string | null>} */
const drawings = {
  // It is beside the others: it uses the engine, and the files that open a storage use it.
  modules: (path) => moduleAt(path) === "upgrade" ? null : moduleAt(path),
  layers: (path) => path === threadEntry ? null : groupAt("layers", path)
}

/**
 * The import graph between boxes, including type-only imports.
 * @param {ReadonlyArray<import("./sources.js").Source>} sources
 * @param {(path: string) => string | null} partOf
 * @returns {Map<string, Set<string>>}
 */
const importGraph = (sources, partOf) => {
  /** @type {Map<string, Set<string>>} */
  const all = new Map()
  for (const source of sources) {
    const part = partOf(source.path)
    if (part === null) continue
    const taken = all.get(part) ?? new Set()
    all.set(part, taken)
    for (const { target } of source.imports) {
      if (target === null) continue
      const other = partOf(target)
      if (other !== null && other !== part) taken.add(other)
    }
  }
  return all
}

/**
 * Whether there is an indirect path between two boxes.
 * @param {Map<string, Set<string>>} all
 * @param {string} from
 * @param {string} to
 */
const isImplied = (all, from, to) => {
  const seen = new Set([from, to])
  const waiting = [...all.get(from) ?? []].filter((next) => next !== to)
  for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
    if (seen.has(next)) continue
    seen.add(next)
    const further = all.get(next) ?? new Set()
    if (further.has(to)) return true
    waiting.push(...further)
  }
  return false
}

/** @param {Map<string, Set<string>>} all */
const diagram = (all) => {
  const arrows = [...all.keys()].sort().flatMap((from) => {
    const to = [...all.get(from) ?? []].filter((other) => !isImplied(all, from, other)).sort()
    return to.length > 0 ? [`  ${from} --> ${to.join(" & ")}`] : []
  })
  return ["```mermaid", "flowchart TD", ...arrows, "```"].join("\n")
}

/**
 * The pages with diagrams, each with its current and its expected text.
 * @param {string} root
 * @param {ReadonlyArray<import("./sources.js").Source>} sources the files of src
 * @returns {Array<{ path: string, text: string, drawn: string }>}
 */
export const drawn = (root, sources) => {
  const pages = filesBelow(root, "docs/architecture").filter((path) => path.endsWith(".md"))
    .map((path) => ({ path, text: readFileSync(join(root, path), "utf8") }))
    .filter(({ text }) => text.includes("<!-- drawn: "))
  return pages.map(({ path, text }) => ({
    path,
    text,
    drawn: text.replace(
      /(<!-- drawn: (\w+)[^\n]*-->\n)[^]*?(<!-- end -->)/g,
      (whole, /** @type {string} */ begin, /** @type {string} */ name, /** @type {string} */ end) => {
        const partOf = drawings[name]
        return partOf === undefined ? whole : `${begin}\n${diagram(importGraph(sources, partOf))}\n\n${end}`
      }
    )
  }))
}

const main = () => {
  const args = process.argv.slice(2)
  if (args.includes("--help") || args.includes("-h")) return console.log(help)
  if (args.length > 0 && (args.length !== 2 || args[0] !== "--root" || !existsSync(String(args[1])))) {
    console.error(`Invalid arguments: ${args.join(" ")}\n\n${help}`)
    process.exitCode = 2
    return
  }
  const root = resolve(args[1] ?? join(import.meta.dirname, "../.."))
  const sources = filesBelow(root, "src").filter((path) => codeFile.test(path)).map((path) => sourceOf(root, path))
  for (const page of drawn(root, sources)) {
    if (page.drawn !== page.text) writeFileSync(join(root, page.path), page.drawn)
    console.log(`${page.path}: ${page.drawn === page.text ? "up to date" : "redrawn"}`)
  }
}

if (resolve(process.argv[1] ?? "") === import.meta.filename) main()
