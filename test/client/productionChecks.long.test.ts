import { fileURLToPath } from "node:url"
import { build, type Rollup } from "vite"
import { assert, it, vi } from "vitest"

const rules = fileURLToPath(new URL("../../src/games/Game.ts", import.meta.url))

const validates = async (mode: string, ssr: boolean): Promise<boolean> => {
  vi.stubEnv("NODE_ENV", mode)
  const { output } = await build({
    configFile: false,
    logLevel: "warn",
    mode,
    build: {
      write: false,
      ssr,
      rollupOptions: { input: rules, external: ["effect"], preserveEntrySignatures: "strict" }
    }
  }) as Rollup.RollupOutput
  return output[0].code.includes("Invalid game")
}

it("define validates a game in every build but a page's production build", async () => {
  assert.isFalse(await validates("production", false))
  assert.isTrue(await validates("production", true))
  assert.isTrue(await validates("development", false))
})
