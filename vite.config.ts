import { fileURLToPath } from "node:url"
import { defineConfig } from "vite"

/** As its makers have made it small: to read and pack it here took a third of a first start. */
const phaser = fileURLToPath(new URL("node_modules/phaser/dist/phaser.esm.min.js", import.meta.url))

/** The browser client's build. `bin/build.js` runs it and names the directory, since it builds next to `dist` first. */
export default defineConfig({
  root: "src/web/app",
  // Relative addresses, so that the page works below any path.
  base: "./",
  resolve: { alias: [{ find: "phaser?url", replacement: `${phaser}?url` }] },
  // No React plugin: esbuild's own JSX is all that a build needs.
  esbuild: { jsx: "automatic" },
  build: {
    outDir: "../../../dist/web",
    emptyOutDir: true,
    target: "es2022",
    license: { fileName: "licences.md" },
    rollupOptions: {
      // "use client" is for servers that render React; there are none here.
      onwarn: (warning, warn) => {
        if (warning.code !== "MODULE_LEVEL_DIRECTIVE") warn(warning)
      },
      input: ["src/web/app/index.html", "src/web/app/relay/index.html"]
    }
  }
})
