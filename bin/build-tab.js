#!/usr/bin/env node
/**
 * Builds the files that `hostless build` adds to a site: the shell, and the node's Worker. An installed package has no
 * bundler, so the Worker for users' games shares its chunks with the libraries that their rules may import.
 */
import { build } from "esbuild"
import { readFileSync, writeFileSync } from "node:fs"
import { basename, join, resolve } from "node:path"
import { directImports, licencesOf, packagesIn } from "./bundling.js"

const root = resolve(import.meta.dirname, "..")
const [given, ...more] = process.argv.slice(2)
if (given?.startsWith("-") || more.length > 0) {
  console.log("Usage: node bin/build-tab.js [DIRECTORY]\n\nBuilds the Worker and the shell, by default into dist/tab.")
  process.exit(["--help", "-h"].includes(given) ? 0 : 2)
}
const outdir = given === undefined ? join(root, "dist/tab") : resolve(given)

/** @param {string} folder @param {Record<string, string>} entryPoints */
const bundle = async (folder, entryPoints) =>
  (await build({
    absWorkingDir: root,
    entryPoints,
    outdir: join(outdir, folder),
    chunkNames: `${folder}-[hash]`,
    format: "esm",
    target: ["chrome108", "firefox115", "safari15.5"],
    bundle: true,
    splitting: true,
    minify: true,
    legalComments: "none",
    logLevel: "error",
    plugins: [directImports],
    metafile: true
  })).metafile

const metafiles = await Promise.all([
  bundle("shell", { shell: "src/web/shell/main.ts" }),
  bundle("built-in-tick", { "run-node": "src/worker/builtInTick.ts" }),
  bundle("built-in-committed", { "run-node": "src/worker/builtInCommitted.ts" }),
  bundle("own", {
    "run-node": "src/worker/index.ts",
    "rules-effect": "src/web/app/rules/effect.ts",
    "rules-schema": "effect/Schema",
    "rules-games": "src/games/index.ts"
  })
])
writeFileSync(join(outdir, "shell/shell.css"), readFileSync(join(root, "src/web/shell/shell.css")))
writeFileSync(
  join(outdir, "shell/licences.md"),
  licencesOf(root, "Third-party licences in this folder", metafiles.flatMap(packagesIn))
)
// `hostless build` checks the imports of a game's rules against these.
const exported = Object.entries(metafiles[3].outputs).filter(([path]) => basename(path).startsWith("rules-"))
writeFileSync(
  join(outdir, "exports.json"),
  JSON.stringify(Object.fromEntries(exported.map(([path, { exports }]) => [basename(path), exports])))
)
