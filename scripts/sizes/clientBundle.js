import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { build } from "vite"

const root = join(import.meta.dirname, "../..")

/** @param {string} entryPoint */
const builtFileOf = (entryPoint) => fileURLToPath(import.meta.resolve(entryPoint))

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
    resolve: { alias: [{ find: /^hostless\/\w+$/, replacement: "$&", customResolver: builtFileOf }] },
    plugins: [{
      name: "entry",
      resolveId: (id) => id === "entry" ? id : null,
      load: (id) => id === "entry" ? entry : null
    }],
    build: { write: false, rollupOptions: { input: "entry", preserveEntrySignatures: "strict" } }
  })
  return /** @type {import("vite").Rollup.RollupOutput} */ (result).output.filter((file) => file.type === "chunk")
}
