import { fileURLToPath } from "node:url"
import { defineConfig } from "vite"

/** Phaser's own minified build, copied as it is: bundling it would take a third of the first start. */
const phaser = fileURLToPath(new URL("node_modules/phaser/dist/phaser.esm.min.js", import.meta.url))

/** The oldest supported browsers. index.html names them too. */
const target = ["chrome108", "firefox115", "safari15.5"]

/** Builds the browser client. `scripts/build.js` passes the output directory, because it builds next to `dist` first. */
export default defineConfig({
  root: "src/showcase/page",
  // Relative URLs, so that the page works under any path.
  base: "./",
  resolve: { alias: [{ find: "phaser?url", replacement: `${phaser}?url` }] },
  build: {
    outDir: "../../../../dist/web",
    emptyOutDir: true,
    target,
    // The page includes Effect, React and the built-in games. `npm run sizes` guards its growth.
    chunkSizeWarningLimit: 800,
    license: { fileName: "licences.md" },
    rolldownOptions: {
      // "use client" only matters for server-side rendering, which is not used.
      onLog: (level, log, report) => {
        if (log.code !== "MODULE_LEVEL_DIRECTIVE") report(level, log)
      },
      input: ["src/showcase/page/index.html", "src/showcase/page/relay/index.html"]
    }
  }
})
