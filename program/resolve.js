/** Node's hooks for the modules of a user's game (see src/programs/rules/Libraries.ts). */
import { readFileSync } from "node:fs"
import { createRequire } from "node:module"
import { pathToFileURL } from "node:url"

/**
 * The program's copies of libraries. A module gets `part` if that has all the names that it imports. Otherwise it gets `whole`,
 * or the project's own copy if that is null.
 * @type {Readonly<Record<string, { part: object | null, whole: (() => object) | null }>>}
 */
let provided = {}

/** The modules of a server's built file, by URL. @type {ReadonlyMap<string, string>} */
let embedded = new Map()

/** @param {typeof provided} libraries @param {typeof embedded} modules */
export const initialize = (libraries, modules) => {
  provided = libraries
  embedded = modules
}

/** @param {string} url */
const embeddedAt = (url) => embedded.get(url.replace(/\?.*/, ""))

/** Whether a module imports nothing of a library that `part` lacks. @param {string} url @param {string} library @param {object} part */
const isContent = (url, library, part) => {
  const text = embeddedAt(url) ?? readFileSync(new URL(url), "utf8")
  const imports = new RegExp(String.raw`\bimport\s*\{([^}]*)\}\s*from\s*["']${library}["']`, "g")
  const lists = [...text.matchAll(imports)].map(([, list]) => list)
  const names = lists.join().split(",").flatMap((one) => /[\w$]+/.exec(one) ?? [])
  return lists.length === text.match(new RegExp(`["'\`]${library}["'\`]`, "g"))?.length &&
    names.every((name) => Object.hasOwn(part, name))
}

/** The copy of a library that a module gets, or undefined for the project's own. @param {string} url @param {string} library */
const copyFor = (url, library) => {
  const { part, whole } = provided[library]
  return part !== null && isContent(url, library, part) ? part : whole?.()
}

/** The copies that have been imported. Their stand-ins find them here. @type {Array<object>} */
const copies = []
Reflect.set(globalThis, Symbol.for("hostless.libraries"), copies)

/** The URL of a module with the same exports. @param {object} copy */
const standIn = (copy) => {
  if (!copies.includes(copy)) copies.push(copy)
  const names = Object.keys(copy)
  const text = `const { ${names.map((name, at) => `${name}: $${at}`)} } = `
    + `globalThis[Symbol.for("hostless.libraries")][${copies.indexOf(copy)}]\n`
    + `export { ${names.map((name, at) => `$${at} as ${name}`)} }`
  return `data:text/javascript,${encodeURIComponent(text)}`
}

/** @param {string} url */
const isOwn = (url) => url.startsWith("file:") && !/\/node_modules\/(?!\.hostless\/)/.test(url)

/** @type {import("node:module").ResolveHookSync} */
export const resolve = (specifier, context, next) => {
  if (embeddedAt(specifier) !== undefined) return { url: specifier, format: "module", shortCircuit: true }
  const { conditions, parentURL = "" } = context
  const isProvided = Object.hasOwn(provided, specifier) && conditions.includes("import") && isOwn(parentURL)
  const copy = isProvided ? copyFor(parentURL, specifier) : undefined
  if (copy !== undefined) return { url: standIn(copy), shortCircuit: true }
  // The imports of a reloaded module are reloaded too, except for packages.
  const again = /[?&](again=\d+)/.exec(parentURL)?.[1]
  // Some packages are made for bundlers, and have directories such as `boardgame.io/core` as their entry points.
  const asDirectory = (/** @type {unknown} */ error) => {
    const isDirectory = /** @type {NodeJS.ErrnoException} */ (error).code === "ERR_UNSUPPORTED_DIR_IMPORT"
    if (!isDirectory || !isOwn(parentURL) || !/^[\w@][^:]*$/.test(specifier)) throw error
    return next(pathToFileURL(createRequire(parentURL).resolve(specifier)).href, context)
  }
  try {
    const found = next(specifier, context)
    return again !== undefined && isOwn(found.url) ? { ...found, url: `${found.url}?${again}` } : found
  } catch (error) {
    return asDirectory(error)
  }
}

/** @type {import("node:module").LoadHookSync} */
export const load = (url, context, next) => {
  const source = embeddedAt(url)
  return source === undefined ? next(url, context) : { format: "module", source, shortCircuit: true }
}
