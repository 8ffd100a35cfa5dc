#!/usr/bin/env node
/**
 * Bundles the entry points that tests import as CommonJS, for runners such as Jest that cannot require an ES module. Node
 * and bundlers never load this copy, because the conditions `module-sync` and `module` come first.
 */
import { readFileSync, writeFileSync } from "node:fs"
import { basename, join, resolve } from "node:path"
import { build } from "rolldown"
import { licencesOf, packagesOf } from "./bundling.js"

const root = resolve(import.meta.dirname, "..")
const [given, ...more] = process.argv.slice(2)
if (given === undefined || given.startsWith("-") || more.length > 0) {
  console.log(
    "Usage: node scripts/build-commonjs.js DIRECTORY\n\nBundles the entry points that tests import as CommonJS."
  )
  process.exit(["--help", "-h"].includes(given) ? 0 : 2)
}

/** @type {{ exports: Record<string, import("./entryPoints.js").Target> }} */
const { exports } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"))
const entries = Object.values(exports).flatMap((target) =>
  typeof target === "string" || target.require === undefined
    ? []
    : [[basename(target.require, ".cjs"), target.default.replace(/^\.\/dist\/(.*)\.js$/, "src/$1.ts")]]
)

const { output } = await build({
  cwd: root,
  platform: "node",
  tsconfig: false,
  input: Object.fromEntries(entries),
  // The app shares these with us. Other packages are bundled, because several are ES modules only.
  external: /^(?:effect|react|boardgame\.io|ws)(?:\/|$)/,
  checks: { ineffectiveDynamicImport: false, pluginTimings: false },
  transform: { target: "node26", define: { "import.meta.env": "undefined" } },
  output: {
    dir: resolve(given),
    format: "cjs",
    dynamicImportInCjs: false,
    comments: false,
    entryFileNames: "[name].cjs",
    chunkFileNames: "[name]-[hash].cjs"
  }
})
const licences = licencesOf(root, "Third-party licences in this folder", packagesOf(root, output))
writeFileSync(join(given, "licences.md"), `${licences}\n\n#${readFileSync(join(root, "NOTICE.md"), "utf8")}`)
