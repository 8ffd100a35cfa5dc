#!/usr/bin/env node
/** Compiles the library's modules to JavaScript. Comments are left out, because the declarations have them, and local names are shortened. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import { dirname, join, resolve, sep } from "node:path"
import { minifySync, transformSync } from "rolldown/utils"

const root = resolve(import.meta.dirname, "..")
const [given, ...more] = process.argv.slice(2)
if (given === undefined || given.startsWith("-") || more.length > 0) {
  console.log("Usage: node bin/build-library.js DIRECTORY\n\nCompiles the library's modules to JavaScript.")
  process.exit(["--help", "-h"].includes(given) ? 0 : 2)
}

/** @type {{ exclude: ReadonlyArray<string> }} */
const { exclude } = JSON.parse(readFileSync(join(root, "tsconfig.build.json"), "utf8"))

const modules = readdirSync(join(root, "src"), { recursive: true, encoding: "utf8" })
  .map((path) => path.replaceAll(sep, "/"))
  .filter((path) => /(?<!\.d)\.tsx?$/.test(path) && !exclude.some((one) => `src/${path}/`.startsWith(`${one}/`)))

/** @param {string} path @param {{ code: string, errors: ReadonlyArray<{ message: string }> }} result */
const codeOf = (path, { code, errors }) => {
  if (errors.length > 0) throw new Error(`src/${path}: ${errors.map(({ message }) => message).join("\n")}`)
  return code
}

for (const path of modules) {
  const compiled = transformSync(path, readFileSync(join(root, "src", path), "utf8"), {
    target: "es2022",
    tsconfig: false,
    typescript: { onlyRemoveTypeImports: true, rewriteImportExtensions: "rewrite" }
  })
  const file = join(given, path.replace(/\.tsx?$/, ".js"))
  const printed = minifySync(file, codeOf(path, compiled), {
    module: true,
    compress: false,
    // Stack traces keep their lines and the names of functions and classes.
    mangle: { toplevel: false, keepNames: true },
    // Annotations such as `@vite-ignore` are for users' bundlers.
    codegen: {
      removeWhitespace: false,
      comments: { jsdoc: false, annotation: true },
      legalComments: "inline"
    }
  })
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, codeOf(path, printed))
}
