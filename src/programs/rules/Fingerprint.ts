/** The fingerprint of a game's rules (see `RulesId`): a hash of their sources and packages, without hostless and Effect. */
import { Option } from "effect"
import { existsSync, readdirSync, realpathSync } from "node:fs"
import { createRequire, isBuiltin } from "node:module"
import { basename, dirname, join, sep } from "node:path"
import { fileURLToPath, pathToFileURL } from "node:url"
import { hashesIn, hashOfSource } from "../../tools/vite/SourceHashes.ts"
import * as Embedded from "./Embedded.ts"
import { lexer } from "./Imports.ts"
import { hashOf, textOf } from "./Stamp.ts"

const attempt = <A>(run: () => A): A | null => Option.getOrNull(Option.liftThrowable(run)())

const isSupplied = (specifier: string): boolean =>
  isBuiltin(specifier) || /^(?:hostless|effect)(?:\/|$)/.test(specifier)

/** The real directory of the package that a module in `directory` gets for this specifier. */
const packageOf = (specifier: string, directory: string): string | null => {
  const name = /^(?:@[^/]+\/)?\w[^/:]*(?=\/|$)/.exec(specifier)?.[0]
  if (name === undefined || isSupplied(specifier)) return null
  const path = join(directory, "node_modules", name)
  if (existsSync(path)) return realpathSync(path)
  return directory === dirname(directory) ? null : packageOf(specifier, dirname(directory))
}

const fileOf = (specifier: string, importer: string): string | null =>
  attempt(() =>
    createRequire(importer).resolve(
      /^(?:\.|file:)/.test(specifier) ? fileURLToPath(new URL(specifier, pathToFileURL(importer))) : specifier
    )
  )

/** Package managers rewrite a package.json, so it does not count. */
const codeIn = (directory: string): ReadonlyArray<string> =>
  (attempt(() => readdirSync(directory, { withFileTypes: true })) ?? []).flatMap((entry) => {
    const path = join(directory, entry.name)
    if (/^(?:\.|node_modules$|package\.json$)/.test(entry.name)) return []
    return entry.isDirectory() ? codeIn(path) : /\.(?:[cm]?js|json|wasm)$/.test(path) ? path : []
  })

/** A package counts as a whole, since a browser may load other files of it. Optional dependencies differ between platforms. */
const hashesOfPackages = (packages: Set<string>): ReadonlyArray<string> => {
  for (const directory of packages) {
    const manifest = attempt(() => JSON.parse(textOf(join(directory, "package.json"))!))
    for (const name of Object.keys({ ...manifest?.dependencies, ...manifest?.peerDependencies })) {
      const isOptional = manifest.optionalDependencies?.[name] ?? manifest.peerDependenciesMeta?.[name]?.optional
      const found = isOptional ? null : packageOf(name, directory)
      if (found !== null) packages.add(found)
    }
  }
  return [...packages].flatMap(codeIn).map((file) => hashOfSource(basename(file), textOf(file) ?? ""))
}

const importsOf = async (file: string, bytes: string): Promise<ReadonlyArray<string>> => {
  if (!/\.[cm]?[jt]sx?$/.test(file)) return []
  const importsIn = await lexer()
  const text = Buffer.from(bytes, "latin1").toString()
  const required = Array.from(text.matchAll(/\brequire\(\s*["']([^"']+)["']\s*\)/g), ([, name]) => name!)
  return [...attempt(() => importsIn(text).map(({ specifier }) => specifier)) ?? [], ...required]
}

/** `module` is the file that Node imports, which may be a compiled one. */
export const fingerprintOf = async (module: string): Promise<string> => {
  const entry = Embedded.textAt(module) === undefined ? realpathSync(module) : module
  const files = new Set([entry])
  const packages = new Set<string>()
  const hashes = [] as Array<string>
  for (const file of files) {
    const text = textOf(file) ?? ""
    hashes.push(...hashesIn(text) ?? [hashOfSource(file === entry ? "" : basename(file), text)])
    for (const specifier of (await importsOf(file, text)).filter((one) => !isSupplied(one))) {
      const directory = packageOf(specifier, dirname(file))
      // Like Vite, treat a linked package as part of the project.
      const imported = directory?.split(sep).includes("node_modules") ? null : fileOf(specifier, file)
      if (imported !== null) files.add(imported)
      else if (directory !== null) packages.add(directory)
    }
  }
  return hashOf([...new Set([...hashes, ...hashesOfPackages(packages)])].sort())
}
