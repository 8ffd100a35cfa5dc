/** Reads the repository's source files for the architecture check and the diagrams, with the Oxc parser. */
import { readFileSync } from "node:fs"
import { join, posix } from "node:path"
import { parseSync, Visitor } from "rolldown/utils"

/**
 * `target` is the imported file, relative to the root, or null for a package. `names` is null unless the statement lists them.
 * @typedef {{ line: number, specifier: string, target: string | null, typesOnly: boolean, names: ReadonlyArray<string> | null }} Import
 *
 * `code` and `comments` are copies of `text` with its positions. Comments and the contents of strings are blank in the
 * first, and everything but comments is blank in the second. `error` is set if the file cannot be parsed at all.
 * @typedef {{
 *   path: string, parts: ReadonlyArray<string>, text: string, code: string, comments: string,
 *   imports: ReadonlyArray<Import>, error: string | null
 * }} Source
 *
 * @typedef {{ file: string, line: number, rule: string, text: string }} Violation
 * @typedef {{ start: number, end: number }} Span
 */

export const codeFile = /\.(?:[cm]?[jt]s|[jt]sx)$/

/** @param {string} text @param {number} index */
export const lineAt = (text, index) => text.slice(0, index).split("\n").length

/** @param {string} text */
const blank = (text) => text.replace(/[^\n]/g, " ")

/** `base` with the spans taken from `other`, which is as long. @param {string} base @param {string} other @param {ReadonlyArray<Span>} spans */
const overlaid = (base, other, spans) => {
  let result = ""
  for (const { end, start } of spans.toSorted((a, b) => a.start - b.start)) {
    result += base.slice(result.length, start) + other.slice(Math.max(start, result.length), end)
  }
  return result + base.slice(result.length)
}

/**
 * @param {string} root
 * @param {string} path relative to the root, with `/`
 * @returns {Source}
 */
export const sourceOf = (root, path) => {
  const text = readFileSync(join(root, path), "utf8")
  const parts = path.split("/")
  if (!codeFile.test(path)) return { path, parts, text, code: "", comments: "", imports: [], error: null }

  const { comments, errors, program } = parseSync(path, text)
  /** @type {Array<Span>} */
  const literals = []
  /** @type {Array<Import>} */
  const imports = []
  /** @param {Span & { value?: unknown } | null} source @param {boolean} typesOnly @param {Import["names"]} names */
  const addImport = (source, typesOnly, names = null) => {
    if (typeof source?.value !== "string") return
    const specifier = source.value
    const target = specifier.startsWith(".") ? posix.join(path, "..", specifier) : null
    imports.push({ line: lineAt(text, source.start), specifier, target, typesOnly, names })
  }
  new Visitor({
    ImportDeclaration: ({ importKind, source, specifiers }) => {
      const names = specifiers.map((one) => "imported" in one && "name" in one.imported ? one.imported.name : "*")
      addImport(source, importKind === "type", names)
    },
    ExportNamedDeclaration: ({ exportKind, source }) => addImport(source, exportKind === "type"),
    ExportAllDeclaration: ({ exportKind, source }) => addImport(source, exportKind === "type"),
    ImportExpression: ({ source }) => addImport(source, false),
    TSImportType: ({ source }) => addImport(source, true),
    Literal: (node) => {
      if (typeof node.value === "string" || "regex" in node) literals.push({ start: node.start + 1, end: node.end - 1 })
    },
    TemplateElement: (node) => void literals.push(node),
    JSXText: (node) => void literals.push(node)
  }).visit(program)

  const empty = blank(text)
  return {
    path,
    parts,
    text,
    code: overlaid(text, empty, [...literals, ...comments]),
    comments: overlaid(empty, text, comments),
    imports,
    error: program.body.length === 0 ? errors[0]?.message ?? null : null
  }
}
