#!/usr/bin/env node
/** Compiles the library's modules to JavaScript. Names and comments stay, for stack traces and debuggers. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import { dirname, join, resolve, sep } from "node:path"
import { pathToFileURL } from "node:url"
import { transformSync } from "rolldown/utils"

const root = resolve(import.meta.dirname, "..")
const [given, ...more] = process.argv.slice(2)
if (given === undefined || given.startsWith("-") || more.length > 0) {
  console.log("Usage: node scripts/build-library.js DIRECTORY\n\nCompiles the library's modules to JavaScript.")
  process.exit(["--help", "-h"].includes(given) ? 0 : 2)
}

/** @type {{ exclude: ReadonlyArray<string> }} */
const { exclude } = JSON.parse(readFileSync(join(root, "tsconfig.build.json"), "utf8"))

const modules = readdirSync(join(root, "src"), { recursive: true, encoding: "utf8" })
  .map((path) => path.replaceAll(sep, "/"))
  .filter((path) => /(?<!\.d)\.tsx?$/.test(path) && !exclude.some((one) => `src/${path}/`.startsWith(`${one}/`)))

/** @param {string} path @param {string} code */
const write = (path, code) => {
  const file = join(given, path)
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, code)
}

for (const path of modules) {
  const { code, errors } = transformSync(path, readFileSync(join(root, "src", path), "utf8"), {
    target: "es2022",
    tsconfig: false,
    typescript: { onlyRemoveTypeImports: true, rewriteImportExtensions: "rewrite" }
  })
  if (errors.length > 0) throw new Error(`src/${path}: ${errors.map(({ message }) => message).join("\n")}`)
  write(path.replace(/\.tsx?$/, ".js"), code)
}

/** @param {string} path */
const load = (path) => import(pathToFileURL(resolve(given, path)).href)

// Each of these modules is replaced by its exports as data, so that a client gets them without Effect.
const { moduleOf } = await load("protocol/described/Source.js")
for (const path of modules.filter((one) => one.endsWith(".inlined.ts"))) {
  const built = path.replace(/\.ts$/, ".js")
  write(built, `// Generated from src/${path}.\n${moduleOf(await load(built))}`)
}
