/** Runs the script in the first argument as one bundle, which is much faster than Vitest's modules. */
import { build } from "esbuild"
import { rmSync } from "node:fs"
import { join } from "node:path"
import { pathToFileURL } from "node:url"

const outfile = join(import.meta.dirname, "../../node_modules/.cache/hostless-bundled", `${process.pid}.mjs`)
await build({
  entryPoints: process.argv.splice(2, 1),
  outfile,
  bundle: true,
  platform: "node",
  format: "esm",
  mainFields: ["module", "main"],
  banner: { js: `const require = process.getBuiltinModule("node:module").createRequire(import.meta.url);` },
  logLevel: "error"
})
process.on("exit", () => rmSync(outfile))
await import(pathToFileURL(outfile).href)
