/**
 * The rule that a name is public only if somebody listed it. An index file lists names one by one. A module that is
 * published whole, by `exports` in package.json or by `export * as`, may export only what public-names.txt lists.
 */
import { existsSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { moduleOf } from "../entryPoints.js"
import { moduleAt } from "./imports.js"
import { lineAt } from "./sources.js"

/**
 * @typedef {import("./sources.js").Source} Source
 * @typedef {import("./sources.js").Violation} Violation
 */

const list = "public-names.txt"

/** @param {string} path */
export const isIndex = (path) =>
  path === "src/index.ts" || moduleAt(path) === "entries" || path === `src/${moduleAt(path)}/index.ts`

const declaration =
  /^export\s+(?:(?:declare|abstract|async)\s+)*(?:(?:const\s+enum|const|let|var|class|interface|type|enum|namespace|function)[\s*]+([\w$]+)|(default)\b)/gm
const braces = /^export\s+(?:type\s+|const\s+)?[{[]([^}\]]*)/gm

/** The names that a module exports, each with its position. @param {Source} source */
const exportsOf = ({ code }) => [
  ...[...code.matchAll(declaration)].map((match) => ({ name: match[1] ?? "default", index: match.index })),
  ...[...code.matchAll(braces)].flatMap(({ 1: names = "", index }) =>
    names.split(",").flatMap((entry) => /[\w$]+(?=\s*$)/.exec(entry) ?? []).map((name) => ({ name, index }))
  )
]

/** The modules that an index file publishes as namespaces. @param {Source} index */
const namespacesOf = (index) => {
  const lines = index.code.split("\n")
  return index.imports.filter(({ line }) => /\*\s*as\b/.test(lines[line - 1] ?? ""))
    .flatMap(({ target }) => target ?? [])
}

/** @param {string} root @param {string} file */
const read = (root, file) => existsSync(join(root, file)) ? readFileSync(join(root, file), "utf8") : null

/** @param {string} file @param {number} line @param {string} text @returns {Violation} */
const violation = (file, line, text) => ({ file, line, rule: "public", text })

/**
 * @param {string} root
 * @param {ReadonlyArray<Source>} sources
 * @returns {Array<Violation>}
 */
export const checkPublicNames = (root, sources) => {
  const manifest = read(root, "package.json")
  if (manifest === null) return []
  /** @type {Array<string>} */
  const targets = Object.values(JSON.parse(manifest).exports ?? {}).map(moduleOf)
  const indexes = sources.filter(({ path }) => isIndex(path))
  const whole = new Set([
    ...targets.map((target) => target.replace(/^\.\/dist\/(.*)\.js$/, "src/$1.ts")),
    ...indexes.flatMap(namespacesOf)
  ])
  const exported = sources.filter(({ path }) => whole.has(path) && !isIndex(path)).flatMap((source) =>
    exportsOf(source).map(({ index, name }) => ({ entry: `${source.path} ${name}`, index, name, source }))
  )
  const lines = (read(root, list) ?? "").split("\n")
  const listed = new Set(lines)
  const found = new Set(exported.map(({ entry }) => entry))
  return [
    ...targets.filter((target) => target.includes("*")).map((target) =>
      violation(
        "package.json",
        lineAt(manifest, manifest.indexOf(target)),
        `${target} would publish every new file: list each path`
      )
    ),
    ...indexes.flatMap(({ code, path }) =>
      [...code.matchAll(/\bexport\s+(?:type\s+)?\*\s*from\b/g)].map(({ index }) =>
        violation(path, lineAt(code, index), "\"export *\" would publish every new name: list the names")
      )
    ),
    ...exported.filter(({ entry }) => !listed.has(entry)).map(({ entry, index, name, source }) =>
      violation(
        source.path,
        lineAt(source.code, index),
        `${name} would be public for ever: move it to a module that is not published, or add "${entry}" to ${list}`
      )
    ),
    ...lines.flatMap((entry, at) =>
      /^[^#]/.test(entry) && !found.has(entry) ? [violation(list, at + 1, `"${entry}" is no longer exported`)] : []
    )
  ]
}
