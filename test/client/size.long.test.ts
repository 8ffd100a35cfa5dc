import { fileURLToPath } from "node:url"
import { gzipSync } from "node:zlib"
import { build, type Rollup } from "vite"
import { assert, it, vi } from "vitest"

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url))

it("the client and the arena's rules take at most 100 KiB gzipped, without React or Phaser", async () => {
  // As in `vite build`. Under Vitest, Vite would make a development build.
  vi.stubEnv("NODE_ENV", "production")
  const entry = `export { connect } from "hostless/client"; export { default } from ${
    JSON.stringify(at("../../program/templates/arena/game.ts"))
  }`
  const { output } = await build({
    configFile: false,
    logLevel: "warn",
    resolve: { alias: [{ find: /^hostless\/(\w+)$/, replacement: at("../../src/$1/index.ts") }] },
    plugins: [{
      name: "entry",
      resolveId: (id) => id === "entry" ? id : null,
      load: (id) => id === "entry" ? entry : null
    }],
    build: { write: false, rollupOptions: { input: "entry", preserveEntrySignatures: "strict" } }
  }) as Rollup.RollupOutput
  const [{ code, moduleIds }] = output
  const bytes = gzipSync(code).length
  console.log(`hostless/client with the arena: ${bytes} bytes gzipped`)
  assert.lengthOf(output, 1)
  assert.isEmpty(moduleIds.filter((id) => /node_modules\/(?:react|phaser)/.test(id)))
  assert.isAtMost(bytes, 100 * 1024)
})
