/** Shared by the scripts that bundle. */
import { readdirSync, readFileSync } from "node:fs"
import { join, relative, sep } from "node:path"

/**
 * Imports Effect's modules directly: through its index, esbuild cannot tree-shake them.
 * @type {import("esbuild").Plugin}
 */
export const directImports = {
  name: "direct-imports",
  setup(bundler) {
    bundler.onLoad({ filter: /\.ts$/ }, ({ path }) => ({
      loader: "ts",
      contents: readFileSync(path, "utf8").replace(
        /^(import|export) \{([^}]*)\} from "effect"/m,
        (_, keyword, names) =>
          names.split(",").map((/** @type {string} */ name) => {
            const [module, alias = module] = name.trim().split(" as ")
            return /^[A-Z]/.test(module)
              ? `${keyword} * as ${alias} from "effect/${module}"`
              : `${keyword} {${name}} from "effect"`
          }).join(";")
      )
    }))
  }
}

/** @param {string} path a module's path, relative to the project */
const packageOf = (path) =>
  path.endsWith("core/room/results/OpenSkill.ts") ?
    ["openskill", "ramda", "sort-unwind"].map((name) => `node_modules/${name}`) :
    /.*node_modules\/(?:@[^/]+\/)?[^/]+/
      .exec(path.endsWith("core/network/noise/Library.ts") ? "node_modules/noise-handshake" : path) ?? []

/** The directories of the packages in a bundle. @param {import("esbuild").Metafile} metafile */
export const packagesIn = ({ outputs }) =>
  Object.values(outputs).flatMap(({ inputs }) => Object.keys(inputs)).flatMap(packageOf)

/**
 * The directories of the packages in a bundle.
 * @param {string} root @param {ReadonlyArray<import("rolldown").OutputChunk | import("rolldown").OutputAsset>} output
 */
export const packagesOf = (root, output) =>
  output.flatMap((file) => file.type === "chunk" ? file.moduleIds : [])
    .flatMap((id) => packageOf(relative(root, id).replaceAll(sep, "/")))

/** A package's licence files, or else the licence section of its README. @param {string} directory */
const licenceIn = (directory) => {
  /** @param {RegExp} pattern */
  const read = (pattern) =>
    readdirSync(directory).filter((name) => pattern.test(name))
      .map((name) => readFileSync(join(directory, name), "utf8")).join("\n\n")
  const text = read(/^licen[cs]e/i) || read(/^readme/i).split(/^#+ /m).find((section) => /^licen[cs]e/i.test(section))
  if (!text) throw new Error(`${directory} is bundled, but has no licence file and no licence in its README.`)
  return text
}

/**
 * The packages' licences as Markdown. Packages with the same text share a section.
 * @param {string} root @param {string} title @param {Iterable<string>} packages
 */
export const licencesOf = (root, title, packages) => {
  /** @type {Map<string, Array<string>>} */
  const namesByText = new Map()
  for (const directory of [...new Set(packages)].sort()) {
    const text = licenceIn(join(root, directory))
    namesByText.set(text, [...namesByText.get(text) ?? [], directory.replace(/.*node_modules\//, "")])
  }
  return [`# ${title}`, ...[...namesByText].map(([text, names]) => `## ${names.join(", ")}\n\n${text}`)].join("\n\n")
}
