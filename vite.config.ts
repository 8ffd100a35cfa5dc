import { build } from "esbuild"
import { readFileSync } from "node:fs"
import { basename } from "node:path"
import { fileURLToPath } from "node:url"
import { defineConfig, type Plugin } from "vite"

/** Phaser's own minified build, copied as it is: bundling it would take a third of the first start. */
const phaser = fileURLToPath(new URL("node_modules/phaser/dist/phaser.esm.min.js", import.meta.url))

/** The oldest supported browsers. index.html names them too. */
const target = ["chrome108", "firefox115", "safari15.5"]

/**
 * Bundles the libraries that a game's rules import in the page (src/layers/screens/RulesFiles.ts). As chunks of the page
 * they would keep all of Schema in the code that every game loads.
 */
const rulesLibraries: Plugin = {
  name: "rules-libraries",
  generateBundle: {
    // After Vite has listed the page's licences.
    order: "post",
    async handler(_options, bundle) {
      const { metafile, outputFiles } = await build({
        absWorkingDir: fileURLToPath(new URL(".", import.meta.url)),
        entryPoints: {
          "rules-effect": "./src/games/RulesEffect.ts",
          "rules-schema": "effect/Schema",
          "rules-games": "./src/games/index.ts"
        },
        entryNames: "[name]-[hash]",
        chunkNames: "rules-shared-[hash]",
        outdir: "assets",
        format: "esm",
        target,
        bundle: true,
        splitting: true,
        minify: true,
        metafile: true,
        write: false
      })
      for (const { contents, path } of outputFiles) {
        this.emitFile({ type: "asset", fileName: `assets/${basename(path)}`, source: contents })
      }
      const licences = bundle["licences.md"]
      if (licences?.type !== "asset") return this.error("licences.md has not been generated")
      const packages = Object.values(metafile.outputs).flatMap(({ inputs }) => Object.keys(inputs))
        .flatMap((path) => /(?<=node_modules\/)(?:@[^/]+\/)?[^/]+/.exec(path) ?? [])
      for (const name of new Set(packages)) {
        if (String(licences.source).includes(`## ${name} - `)) continue
        const text = readFileSync(new URL(`node_modules/${name}/LICENSE`, import.meta.url), "utf8")
        licences.source = `${licences.source}\n## ${name}\n\n${text}`
      }
    }
  }
}

/** Builds the browser client. `bin/build.js` passes the output directory, because it builds next to `dist` first. */
export default defineConfig({
  root: "src/web/app",
  // Relative URLs, so that the page works under any path.
  base: "./",
  resolve: { alias: [{ find: "phaser?url", replacement: `${phaser}?url` }] },
  plugins: [rulesLibraries],
  // No React plugin: esbuild's JSX support is enough for a production build.
  esbuild: { jsx: "automatic" },
  build: {
    outDir: "../../../dist/web",
    emptyOutDir: true,
    target,
    license: { fileName: "licences.md" },
    rollupOptions: {
      // "use client" only matters for server-side rendering, which is not used.
      onwarn: (warning, warn) => {
        if (warning.code !== "MODULE_LEVEL_DIRECTIVE") warn(warning)
      },
      input: ["src/web/app/index.html", "src/web/app/relay/index.html"]
    }
  }
})
