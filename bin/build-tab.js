#!/usr/bin/env node
/**
 * Builds the files that `hostless build` adds to a site: the shell, the node's Worker, and the libraries that a game's
 * rules may import, since an installed package has no bundler. They share their chunks, so a player downloads Effect once.
 * Also builds the client as one file, for a plain `<script type="module">`.
 */
import { cpSync, writeFileSync } from "node:fs"
import { join, resolve } from "node:path"
import { build } from "rolldown"
import { licencesOf, packagesOf } from "./bundling.js"

const root = resolve(import.meta.dirname, "..")
const [given, ...more] = process.argv.slice(2)
if (given?.startsWith("-") || more.length > 0) {
  console.log("Usage: node bin/build-tab.js [DIRECTORY]\n\nBuilds the Worker and the shell, by default into dist/tab.")
  process.exit(["--help", "-h"].includes(given) ? 0 : 2)
}
const outdir = given === undefined ? join(root, "dist/tab") : resolve(given)

/** @param {string} folder @param {Record<string, string>} input */
const bundle = async (folder, input, codeSplitting = true) => {
  const { output } = await build({
    cwd: root,
    input,
    platform: "browser",
    tsconfig: false,
    transform: { target: ["chrome108", "firefox115", "safari15.5"] },
    checks: { ineffectiveDynamicImport: false, pluginTimings: false },
    output: {
      dir: join(outdir, folder),
      cleanDir: true,
      codeSplitting,
      chunkFileNames: ({ isDynamicEntry }) => `${isDynamicEntry ? "shell" : "shared"}-[hash].js`,
      minify: true,
      comments: false
    }
  })
  return output.filter((file) => file.type === "chunk")
}

const shell = "src/web/shell/main.ts"
const [builtIn, own, qr] = await Promise.all([
  bundle("built-in", {
    shell,
    "run-tick": "src/worker/builtInTick.ts",
    "run-committed": "src/worker/builtInCommitted.ts"
  }),
  bundle("own", {
    shell,
    "run-tick": "src/worker/ownTick.ts",
    "run-committed": "src/worker/ownCommitted.ts",
    "rules-effect": "src/games/RulesEffect.ts",
    "rules-schema": "effect/Schema",
    "rules-games": "src/games/index.ts"
  }),
  // For a shell that is built with an app, whose project lacks this package.
  bundle("qr", { qrcode: "qrcode" }),
  bundle("script", { hostless: "bin/script.js" }, false)
])
for (const name of ["shell.css", "loading.js", "pictures"]) {
  cpSync(join(root, "src/web/shell", name), join(outdir, name), { recursive: true })
}
writeFileSync(
  join(outdir, "licences.md"),
  licencesOf(root, "Third-party licences in this folder", packagesOf(root, [...builtIn, ...own, ...qr]))
)
// `hostless build` checks the imports of a game's rules against these.
const libraries = own.filter(({ fileName }) => fileName.startsWith("rules-"))
writeFileSync(
  join(outdir, "exports.json"),
  JSON.stringify(Object.fromEntries(libraries.map(({ exports, fileName }) => [fileName, exports])))
)
