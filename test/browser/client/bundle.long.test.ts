import { assert, it, vi } from "vitest"
import { bundleClient } from "../../../scripts/sizes/clientBundle.js"

it("a production build of the client validates its game, and has neither React nor Phaser", async () => {
  // As in `vite build`. Under Vitest, Vite would make a development build.
  vi.stubEnv("NODE_ENV", "production")
  const chunks = await bundleClient()
  assert.isTrue(chunks.some(({ code }) => code.includes("Invalid game")))
  assert.isEmpty(chunks.flatMap(({ moduleIds }) => moduleIds).filter((id) => /node_modules\/(?:react|phaser)/.test(id)))
})
