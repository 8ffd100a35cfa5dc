/** Reads a built checkout of hostless, and installs it in scratch projects. */
import { mkdirSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from "node:fs"
import { basename, dirname, join, posix } from "node:path"

/** The regular files below a directory, with forward slashes. */
export const filesIn = (directory: string): ReadonlyArray<string> =>
  readdirSync(directory, { recursive: true, encoding: "utf8" })
    .filter((path) => statSync(join(directory, path)).isFile())
    .map((path) => path.replaceAll("\\", "/"))
    .sort()

type Exports = Record<string, string | { readonly default: string }>

/** Each import path of the package with its module, wildcards expanded. */
export const entryPointsOf = (root: string): ReadonlyArray<readonly [specifier: string, file: string]> => {
  const { exports }: { exports: Exports } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"))
  return Object.entries(exports).flatMap(([path, target]) => {
    const file = typeof target === "string" ? target : target.default
    if (!file.endsWith(".js")) return []
    const names = file.includes("*")
      ? readdirSync(join(root, dirname(file))).filter((name) => name.endsWith(".js")).map((name) =>
        basename(name, ".js")
      )
      : [""]
    return names.map((name) => [posix.join("hostless", path.replace("*", name)), file.replace("*", name)] as const)
  }).sort(([a], [b]) => a < b ? -1 : 1)
}

/** Turns `directory` into an ES module project with the built checkout at `root` and its dependencies installed. */
export const install = (root: string, directory: string): string => {
  const modules = join(directory, "node_modules")
  mkdirSync(modules, { recursive: true })
  symlinkSync(root, join(modules, "hostless"), "junction")
  for (const name of readdirSync(join(root, "node_modules"))) {
    if (name !== "hostless" && !name.startsWith(".")) {
      symlinkSync(join(root, "node_modules", name), join(modules, name), "junction")
    }
  }
  writeFileSync(join(directory, "package.json"), `{ "type": "module" }\n`)
  return directory
}
