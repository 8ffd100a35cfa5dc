/** Node's hooks for the modules of a user's game (see src/programs/rules/Libraries.ts). */
import { readFileSync } from "node:fs"
import { createRequire } from "node:module"
import { pathToFileURL } from "node:url"

/** The names that the program exports for each library. @type {Readonly<Record<string, ReadonlyArray<string>>>} */
let provided = {}

/** The modules of a server's built file, by URL. @type {ReadonlyMap<string, string>} */
let embedded = new Map()

/** @param {typeof provided} names @param {typeof embedded} modules */
export const initialize = (names, modules) => {
  provided = names
  embedded = modules
}

/** @param {string} url */
const embeddedAt = (url) => embedded.get(url.replace(/\?.*/, ""))

/** Whether a module imports nothing of `effect` that the program lacks. @param {string} url */
const isContent = (url) => {
  const text = embeddedAt(url) ?? readFileSync(new URL(url), "utf8")
  const lists = [...text.matchAll(/\bimport\s*\{([^}]*)\}\s*from\s*["']effect["']/g)].map(([, list]) => list)
  const names = lists.join().split(",").flatMap((part) => /[\w$]+/.exec(part) ?? [])
  return lists.length === text.match(/["'`]effect["'`]/g)?.length &&
    names.every((one) => provided["effect"].includes(one))
}

/** @param {string} library */
const standIn = (library) => {
  const names = provided[library]
  const text = `const { ${names.map((name, at) => `${name}: $${at}`)} } = `
    + `globalThis[Symbol.for("hostless.libraries")]["${library}"]\n`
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
    && (specifier !== "effect" || isContent(parentURL))
  if (isProvided) return { url: standIn(specifier), shortCircuit: true }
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
