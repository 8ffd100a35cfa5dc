/** Reads a built checkout of hostless, and installs it in scratch projects. */
import { existsSync, mkdirSync, readdirSync, statSync, symlinkSync, writeFileSync } from "node:fs"
import { createRequire } from "node:module"
import { join } from "node:path"
import { fileURLToPath } from "node:url"

/** The regular files below a directory, with forward slashes. */
export const filesIn = (directory: string): ReadonlyArray<string> =>
  readdirSync(directory, { recursive: true, encoding: "utf8" })
    .filter((path) => statSync(join(directory, path)).isFile())
    .map((path) => path.replaceAll("\\", "/"))
    .sort()

/** Imports an entry point, such as `hostless/client`, of the built checkout at `root`. */
export const importFrom = <A>(root: string, specifier: string): Promise<A> =>
  import(createRequire(join(root, "package.json")).resolve(specifier))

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
  // A release has no Effect 4 of its own.
  if (!existsSync(join(modules, "effect4"))) {
    symlinkSync(
      fileURLToPath(new URL("../../node_modules/effect4", import.meta.url)),
      join(modules, "effect4"),
      "junction"
    )
  }
  writeFileSync(join(directory, "package.json"), `{ "type": "module" }\n`)
  return directory
}
