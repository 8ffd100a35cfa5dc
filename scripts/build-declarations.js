#!/usr/bin/env node
/** Writes the library's declarations with tsc, and keeps those that the package's entry points refer to. */
import { spawnSync } from "node:child_process"
import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs"
import { createRequire } from "node:module"
import { dirname, join, resolve } from "node:path"
import { moduleOf } from "./entryPoints.js"

const root = resolve(import.meta.dirname, "..")
const [given, ...more] = process.argv.slice(2)
if (given === undefined || given.startsWith("-") || more.length > 0) {
  console.log("Usage: node scripts/build-declarations.js DIRECTORY\n\nWrites the library's type declarations.")
  process.exit(["--help", "-h"].includes(given) ? 0 : 2)
}
const outdir = resolve(given)

const tsc = join(dirname(createRequire(import.meta.url).resolve("typescript/package.json")), "bin", "tsc")
const args = [tsc, "-p", "tsconfig.build.json", "--outDir", outdir]
const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: "inherit" })
if (status !== 0) process.exit(status ?? 1)

/** @param {string} module */
const declarationOf = (module) => module.replace(/\.[jt]sx?$/, ".d.ts")

/** @type {{ exports: Record<string, import("./entryPoints.js").Target> }} */
const { exports } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"))
const needed = new Set(
  Object.values(exports).map(moduleOf).filter((path) => path.endsWith(".js")).map((path) =>
    declarationOf(join(outdir, path.replace("./dist", "")))
  )
)
// A set's iterator also visits the elements that are added on the way.
for (const file of needed) {
  for (const [, path] of readFileSync(file, "utf8").matchAll(/["'](\.\.?\/[^"'\n]+\.[jt]sx?)["']/g)) {
    const imported = declarationOf(resolve(dirname(file), path))
    if (existsSync(imported)) needed.add(imported)
  }
}

// The other build steps write to the same directory meanwhile, but only ever add to it.
for (const path of readdirSync(outdir, { recursive: true, encoding: "utf8" })) {
  if (path.endsWith(".d.ts") && !needed.has(join(outdir, path))) rmSync(join(outdir, path))
}
