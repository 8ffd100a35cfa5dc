/**
 * Compiled rules are one file in node_modules, but a module that looks for a file beside itself must still find it. So
 * whatever depends on a module's location is redirected to its source.
 */
import { isAbsolute } from "node:path"
import { pathToFileURL } from "node:url"
import type * as Vite from "vite"

interface SyntaxNode {
  readonly type: string
  readonly start: number
  readonly end: number
  readonly name?: string
  readonly computed?: boolean
  readonly meta?: SyntaxNode
  readonly object?: SyntaxNode
  readonly property?: SyntaxNode
  readonly source?: SyntaxNode
  readonly expressions?: ReadonlyArray<SyntaxNode>
}

interface Edit {
  readonly start: number
  readonly end: number
  readonly text: string
}

/** As long as `import.meta` and `import`, which they replace, so that the source map stays valid. */
const ownMeta = "$sourceMeta"
const ownImport = "$load$"
const prefix = "\0hostless-location:"

const isImportMeta = (node: SyntaxNode | undefined): boolean => node?.meta?.name === "import"

const editsIn = (value: unknown): ReadonlyArray<Edit> => {
  if (typeof value !== "object" || value === null) return []
  const node = value as SyntaxNode
  const { computed, end, object, property, source, start, type } = node
  if (isImportMeta(node)) return [{ start, end, text: ownMeta }]
  // Other properties, such as `env`, belong to Vite.
  if (isImportMeta(object) && !computed && !/^(?:url|dirname|filename|resolve)$/.test(property!.name!)) return []
  const inner = Object.values(value).flatMap(editsIn)
  const isComputedImport = type === "ImportExpression" && source!.type !== "Literal" &&
    source!.expressions?.length !== 0
  return isComputedImport ? [{ start, end: start + ownImport.length, text: ownImport }, ...inner] : inner
}

/** The paths are derived from the URL, by which `RulesModules` recognises rules that players must not be sent. */
const locationModule = (url: string): string => `import { dirname } from "node:path"
import { fileURLToPath } from "node:url"
const url = ${JSON.stringify(url)}
const filename = /* @__PURE__ */ fileURLToPath(url)
const locate = (specifier) => /^\\.\\.?(?:\\/|$)/.test(specifier) ? new URL(specifier, url).href : specifier
const resolve = (specifier) => import.meta.resolve(locate(specifier))
export const ${ownMeta} = { url, filename, dirname: /* @__PURE__ */ dirname(filename), resolve }
export const ${ownImport} = (specifier, options) => import(/* @vite-ignore */ locate(specifier), options)`

export const ownLocation = (fileOf: (id: string) => string): Vite.Plugin => ({
  name: "hostless:own-location",
  enforce: "post",
  resolveId: (id) => id.startsWith(prefix) ? { id, moduleSideEffects: false } : null,
  // In hex, so that no other plugin takes the id for a file of its kind.
  load: (id) => id.startsWith(prefix) ? locationModule(Buffer.from(id.slice(prefix.length), "hex").toString()) : null,
  transform(code, id) {
    if (!isAbsolute(id) || !/\bimport\s*[.(]/.test(code)) return null
    const edits = editsIn(this.parse(code))
    if (edits.length === 0) return null
    const edited = edits.reduce(
      (all, { end, start, text }) => all.slice(0, start) + text.padEnd(end - start) + all.slice(end),
      code
    )
    const location = prefix + Buffer.from(pathToFileURL(fileOf(id)).href).toString("hex")
    return { code: `${edited}\nimport { ${ownMeta}, ${ownImport} } from ${JSON.stringify(location)}`, map: null }
  }
})

/** Node loads the project's CommonJS modules from where they are, with their own `__dirname` and `require`. */
export const commonJsInPlace: Vite.Plugin = {
  name: "hostless:commonjs-in-place",
  enforce: "pre",
  async resolveId(source, importer) {
    const found = importer !== undefined && source.endsWith(".cjs") ? await this.resolve(source, importer) : null
    return found === null || found.external || !isAbsolute(found.id)
      ? found
      : { id: pathToFileURL(found.id).href, external: true }
  }
}
