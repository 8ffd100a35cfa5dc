import { readFileSync } from "node:fs"
import { join } from "node:path"
import { build } from "vite"
import { moduleOf } from "../entryPoints.js"

const root = join(import.meta.dirname, "../..")

const { exports } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"))

/** @param {string} entryPoint */
const builtFileOf = (entryPoint) => join(root, moduleOf(exports[entryPoint.replace("hostless", ".")]))

/**
 * Bundles the client with the arena's rules, as an app's `vite build` would.
 * @returns {Promise<ReadonlyArray<import("vite").Rollup.OutputChunk>>}
 */
export const bundleClient = async () => {
  const rules = JSON.stringify(join(root, "program/templates/arena/game.ts"))
  const entry = `export { connect } from "hostless/client"; export { default } from ${rules}`
  const result = await build({
    configFile: false,
    logLevel: "warn",
    plugins: [{
      name: "entry",
      enforce: "pre",
      resolveId: (id) => id === "entry" ? id : /^hostless\/\w+$/.test(id) ? builtFileOf(id) : null,
      load: (id) => id === "entry" ? entry : null
    }],
    build: { write: false, rolldownOptions: { input: "entry", preserveEntrySignatures: "strict" } }
  })
  return /** @type {import("vite").Rollup.RollupOutput} */ (result).output.filter((file) => file.type === "chunk")
}
