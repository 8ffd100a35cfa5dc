/** Shared by the scripts that bundle for browsers with esbuild. */
import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"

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

/** The directories of the packages in a bundle. @param {import("esbuild").Metafile} metafile */
export const packagesIn = ({ outputs }) =>
  Object.values(outputs).flatMap(({ inputs }) => Object.keys(inputs))
    .map((input) => input.endsWith("core/noise/Library.ts") ? "node_modules/noise-handshake" : input)
    .flatMap((input) => /.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(input) ?? [])

/** The packages' licences as Markdown. @param {string} root @param {string} title @param {Iterable<string>} packages */
export const licencesOf = (root, title, packages) =>
  [
    `# ${title}`,
    ...[...new Set(packages)].sort().flatMap((directory) => [
      `## ${directory.replace(/.*node_modules\//, "")}`,
      ...readdirSync(join(root, directory)).filter((name) => /^licen[cs]e/i.test(name)).map((name) =>
        readFileSync(join(root, directory, name), "utf8")
      )
    ])
  ].join("\n\n")
