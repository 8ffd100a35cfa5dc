#!/usr/bin/env node
/**
 * Builds the files that `hostless build` adds to a site: the shell, the node's Worker, and the libraries that a game's
 * rules may import, since an installed package has no bundler. They share their chunks, so a player downloads Effect once.
 * Also builds the client as one file, for a plain `<script type="module">`.
 */
import { transform } from "esbuild"
import { cpSync, readFileSync, writeFileSync } from "node:fs"
import { join, resolve } from "node:path"
import { build } from "rolldown"
import { licencesOf, packagesOf } from "./bundling.js"

const root = resolve(import.meta.dirname, "..")
const [given, ...more] = process.argv.slice(2)
if (given?.startsWith("-") || more.length > 0) {
  console.log(
    "Usage: node scripts/build-tab.js [DIRECTORY]\n\nBuilds the Worker and the shell, by default into dist/tab."
  )
  process.exit(["--help", "-h"].includes(given) ? 0 : 2)
}
const outdir = given === undefined ? join(root, "dist/tab") : resolve(given)

const libraries = {
  "rules-effect": "./src/games/RulesEffect.ts",
  "rules-schema": "effect/Schema",
  "rules-games": "./src/entries/games.ts"
}
const copy = "?for-rules"

/**
 * The rules' libraries export whole modules. A Worker that shared those would load all of them too, even for a built-in
 * game. So the libraries get their own copies, and share only Effect's internals, which hold its runtime.
 * @type {import("rolldown").Plugin}
 */
const copiesForRules = {
  name: "copies-for-rules",
  async resolveId(id, importer) {
    if (importer === undefined ? !Object.values(libraries).includes(id) : !importer.endsWith(copy)) return null
    const found = await this.resolve(id, importer?.slice(0, -copy.length))
    return found === null || /effect.dist.esm.internal/.test(found.id) ? found : { ...found, id: found.id + copy }
  },
  load: {
    filter: { id: /\?for-rules$/ },
    handler: (id) => ({
      code: readFileSync(id.slice(0, -copy.length), "utf8"),
      moduleType: id.endsWith(`.ts${copy}`) ? "ts" : "js",
      moduleSideEffects: false
    })
  }
}

/**
 * No client connects with the games of this folder: a Worker has none, and `openSession` brings its own tools.
 * @type {import("rolldown").Plugin}
 */
const withoutClientTools = {
  name: "without-client-tools",
  load: { filter: { id: /games.WholeGameTools\.ts/ }, handler: () => "export const wholeGameTools = null" }
}

/**
 * A bundler keeps an unused constant if computing it might have an effect, and so it keeps every schema of a module.
 * The declarations in these modules have none, so each is wrapped in a call that is marked as pure.
 * @type {import("rolldown").Plugin}
 */
const pureDeclarations = {
  name: "pure-declarations",
  transform: {
    filter: { id: /src.protocol.|effect.dist.esm.Schema\.js|@noble.curves.ed25519/ },
    handler(code, _id, { moduleType }) {
      /** @type {Array<readonly [at: number, text: string]>} */
      const insertions = []
      for (const statement of this.parse(code, { lang: moduleType === "ts" ? "ts" : "js" }).body) {
        const node = statement.type === "ExportNamedDeclaration" ? statement.declaration : statement
        if (node?.type === "ClassDeclaration" && !node.declare && !node.abstract) {
          insertions.push([node.start, `const ${node.id?.name} = /* @__PURE__ */ (() => `], [node.end, ")();"])
        } else if (node?.type === "VariableDeclaration") {
          for (const { init } of node.declarations) {
            if (init === null || !/^(?:Call|New|Object|Array|Member|TS\w+)Expression$/.test(init.type)) continue
            if (init.type === "TSAsExpression" && init.expression.type === "Literal") continue
            insertions.push([init.start, "/* @__PURE__ */ (() => ("], [init.end, "))()"])
          }
        }
      }
      return insertions.reduceRight((text, [at, added]) => text.slice(0, at) + added + text.slice(at), code)
    }
  }
}

/** @param {string} folder @param {import("rolldown").InputOptions} options */
const bundle = async (folder, options, codeSplitting = true) => {
  const { output } = await build({
    cwd: root,
    platform: "browser",
    tsconfig: false,
    // Class fields are lowered for Safari 15. Assigning them is shorter and faster than defining them.
    transform: { target: ["chrome108", "firefox115", "safari15.5"], assumptions: { setPublicClassFields: true } },
    optimization: { inlineConst: true },
    checks: { ineffectiveDynamicImport: false, pluginTimings: false },
    ...options,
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

const [chunks, qr] = await Promise.all([
  bundle("node", {
    input: {
      shell: "src/browser/shell/main.ts",
      "built-in-tick": "src/showcase/worker/builtInTick.ts",
      "built-in-committed": "src/showcase/worker/builtInCommitted.ts",
      engine: "src/worker/tickEngine.ts",
      "run-tick": "src/worker/ownTick.ts",
      "run-committed": "src/worker/ownCommitted.ts",
      ...libraries
    },
    plugins: [withoutClientTools, copiesForRules, pureDeclarations]
  }),
  // For a shell that is built with an app, whose project lacks this package.
  bundle("qr", { input: { qrcode: "qrcode" } }),
  bundle("script", { input: { hostless: "scripts/script.js" } }, false)
])
cpSync(join(root, "src/browser/shell/pictures"), join(outdir, "pictures"), { recursive: true })
for (const name of ["shell.css", "loading.js"]) {
  const source = readFileSync(join(root, "src/browser/shell", name))
  const { code } = await transform(source, { loader: name.endsWith(".css") ? "css" : "js", minifyWhitespace: true })
  writeFileSync(join(outdir, name), code)
}
writeFileSync(
  join(outdir, "licences.md"),
  licencesOf(root, "Third-party licences in this folder", packagesOf(root, [...chunks, ...qr]))
)

/** @param {string} name @param {ReadonlyArray<readonly [string, ReadonlyArray<string>]>} entries */
const writeTable = (name, entries) => writeFileSync(join(outdir, name), JSON.stringify(Object.fromEntries(entries)))

// `hostless build` copies only the chunks that a game needs, and checks the imports of its rules against the libraries.
writeTable(
  "imports.json",
  chunks.map(({ dynamicImports, fileName, imports }) => [fileName, [...imports, ...dynamicImports]])
)
writeTable(
  "exports.json",
  chunks.filter(({ fileName }) => fileName.startsWith("rules-")).map(({ exports, fileName }) => [fileName, exports])
)
